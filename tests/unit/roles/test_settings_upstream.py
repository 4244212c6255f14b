"""Upstream's config_aws.yaml and config_eks.yaml are mapped name by name, in any encoding of the file."""

from __future__ import annotations

import json
import os
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.upstream import SETTINGS, WITHOUT_SETTING

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

PLAYBOOK = """\
- hosts: localhost
  gather_facts: false
  vars_files:
    - "{{ project }}/roles/driver_vm/defaults/main.yml"
    - "{{ project }}/roles/ndb_common/defaults/main.yml"
    - "{{ project }}/roles/ndb_mgmd/defaults/main.yml"
    - "{{ project }}/roles/zookeeper/defaults/main.yml"
  tasks:
    - ansible.builtin.import_role:
        name: lambdafs.cluster.settings
        rolespec_validate: false
    - lambdafs.cluster._validate_settings:
      register: checked
    - ansible.builtin.copy:
        content: "{{ [dict(names | zip(query('ansible.builtin.vars', *names))), checked] | to_json }}"
        dest: "{{ playbook_dir }}/found.json"
        mode: "0600"
"""

# Each name with a value that is no default, and what our setting is then
AWS: dict[str, tuple[object, object]] = {
    "aws_region": ("eu-central-1", "eu-central-1"),
    "user_public_ip": ("198.51.100.4", ["198.51.100.4/32"]),
    "ssh_keypair_name": ("laptop", "laptop"),
    "vpc_name": ("Lab", "Lab"),
    "security_group_name": ("lab-vms", "lab-vms"),
    "create_eks_cluster": (False, False),
    "eks_cluster_name": ("whisk", "whisk"),
    "num_openwhisk_core_vms": (2, 2),
    "num_openwhisk_invoker_vms": (5, 5),
    "openwhisk_core_instance_type": ("m5.large", "m5.large"),
    "openwhisk_invoker_instance_type": ("m5.2xlarge", "m5.2xlarge"),
    "create_lambda_fs_client_vm": (False, 0),
    "create_hops_fs_client_vm": (False, 0),
    "lfs_client_vm_instance_type": ("c5.large", "c5.large"),
    "hopsfs_client_vm_instance_type": ("c5.xlarge", "c5.xlarge"),
    "lfs_client_autoscaling_group_instance_type": ("c5.2xlarge", "c5.2xlarge"),
    "hopsfs_client_autoscaling_group_instance_type": ("c5.4xlarge", "c5.4xlarge"),
    "hopsfs_namenode_autoscaling_group_instance_type": ("c5.9xlarge", "c5.9xlarge"),
    "num_lambda_fs_zk_vms": (5, 5),
    "lambdafs_zk_instance_type": ("r5.large", "r5.large"),
    "num_ndb_datanodes": (2, 2),
    "ndb_manager_instance_type": ("r5.xlarge", "r5.xlarge"),
    "ndb_datanode_instance_type": ("r5.2xlarge", "r5.2xlarge"),
    "ndb_mgm_private_ipv4": ("10.0.6.9", "10.0.6.9"),
    "zookeeper_jvm_heap_size": (3000, 3000),
    "ndb_mgm_data_directory": ("/data/mgmd", "/data/mgmd"),
    "ndb_datanode_data_directory": ("/data/ndbmtd", "/data/ndbmtd"),
    "sftp_ssh_key": (True, True),
}


@pytest.fixture(scope="module")
def key(tmp_path_factory: pytest.TempPathFactory) -> str:
    path = tmp_path_factory.mktemp("key") / "id"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(path)], check=True)
    return str(path)


def as_sample(values: dict[str, Any]) -> bytes:
    """A file as upstream's samples are written."""
    lines = [f"{name} : {value if isinstance(value, bool) else json.dumps(value)}" for name, value in values.items()]
    return "\n".join(["# Ours", "", *lines, ""]).encode()


def as_saved_on_windows(values: dict[str, Any]) -> bytes:
    """The same with a byte order mark, CRLF line endings, tabs, and each value as a string."""
    return "".join(f'{name}:\t"{value}"\t\r\n' for name, value in values.items()).encode("utf-8-sig")


def run(folder: Path, file: bytes, **own: object) -> tuple[dict[str, Any], list[str]]:
    """The settings of a run with this file and settings of our own, and its warnings."""
    (folder / "play.yml").write_text(PLAYBOOK, encoding="utf-8")
    (folder / "config.yaml").write_bytes(file)
    given = json.dumps({"names": [*SETTINGS.values()], "project": str(ROOT), **own})
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("AWS_", "LAMBDAFS_"))}
    done = subprocess.run(
        ["ansible-playbook", "-i", "other,", folder / "play.yml", "-e", given, "-e", f"@{folder}/config.yaml"],
        cwd=ROOT,
        env={**environment, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    settings, checked = json.loads((folder / "found.json").read_text(encoding="utf-8"))
    return settings, checked.get("warnings", [])


def test_every_name_sets_its_setting(tmp_path: Path, key: str) -> None:
    values = {name: value for name, (value, _here) in AWS.items()} | {"ssh_key_path": key}
    expected = {SETTINGS[name]: here for name, (_value, here) in AWS.items()} | {SETTINGS["ssh_key_path"]: key}
    assert expected.keys() == {*SETTINGS.values()}
    assert run(tmp_path, as_sample(values)) == (expected, [])
    settings, _warnings = run(tmp_path, as_saved_on_windows(values))
    assert {name: str(value) for name, value in settings.items()} == {name: str(expected[name]) for name in expected}


def test_our_own_settings_win_and_names_without_one_are_listed_once(tmp_path: Path, key: str) -> None:
    values = {
        "ssh_key_path": key,
        "num_openwhisk_core_vms": 2,
        "num_openwhisk_invoker_vms": 5,
        "user_public_ip": "DEFAULT_VALUE",
        **dict.fromkeys(WITHOUT_SETTING, "<FILL THIS IN>"),
    }
    settings, warnings = run(tmp_path, as_sample(values), lambdafs_eks_core_count=4)
    assert settings["lambdafs_eks_core_count"] == 4
    assert settings["lambdafs_eks_invoker_count"] == 5
    assert settings["lambdafs_operator_cidrs"] == []
    (warning,) = warnings
    listed = [name for line in warning.splitlines()[1:] for name in line.partition(": ")[0].split(", ")]
    assert sorted(listed) == sorted(WITHOUT_SETTING)


def test_an_existing_driver_stays_if_its_creation_is_disabled() -> None:
    """Upstream's files say so from the second run on; a count of 0 terminates VMs."""
    settings = Roles(
        "settings", create_hops_fs_client_vm="False", groups={"driver_hopsfs": ["hops-fs-client-driver-0"]}
    )
    assert settings.value("lambdafs_driver_hopsfs_count") == 1


@pytest.mark.parametrize(("given", "shrink"), [({}, "free"), ({"create_hops_fs_client_vm": False}, "confirmed")])
def test_a_stopped_driver_is_terminated_only_with_confirmation(given: dict[str, Any], shrink: str) -> None:
    compute = Roles("settings", "aws_compute", groups={}, **given)
    assert compute.value("(__lambdafs_vm_tiers | last).shrink") == shrink


def test_the_manual_has_the_same_names() -> None:
    manual = (ROOT / "docs/settings.md").read_text(encoding="utf-8")
    assert dict(re.findall(r"^\| `(\w+)` \| `(\w+)` \|", manual, re.MULTILINE)) == SETTINGS
    others = manual.partition("\n| upstream's name | reason |\n")[2]
    listed = re.findall(r"`(\w+)`", " ".join(row.split(" | ")[0] for row in others.splitlines() if row.startswith("|")))
    assert sorted(listed) == sorted(WITHOUT_SETTING)
