# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.task import Task
from ansible.template import Templar, trust_as_template
from ansible_collections.lambdafs.cluster.plugins.action import _validate_settings as validate_settings

from tests.repository import ROOT
from tests.ssh_agent import add_key, crowded_agent
from tests.unit.roles.role_templates import Roles

DEFAULTS = Roles("settings").variables


class HostVars:
    """Stand-in for Ansible's own: raw variables by host."""

    def __init__(self, hosts: dict[str, dict[str, Any]]) -> None:
        self._hosts = hosts

    def raw_get(self, host: str) -> dict[str, Any]:
        return self._hosts[host]


@pytest.fixture
def variables(tmp_path: Path) -> dict[str, Any]:
    """Settings as a user writes them, with a key pair that exists."""
    private = tmp_path / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(private)], check=True)
    return {
        "lambdafs_region": "us-east-1",
        "lambdafs_availability_zones": [trust_as_template("{{ lambdafs_region }}a"), "us-east-1b"],
        "lambdafs_public_subnet_cidrs": ["10.0.0.0/20", "10.0.16.0/20"],
        "lambdafs_zookeeper_count": trust_as_template("{{ 1 + 2 }}"),
        "lambdafs_zookeeper_private_ips": ["10.0.8.233", "10.0.4.113", "10.0.14.89"],
        "lambdafs_ssh_private_key_file": str(private),
        "lambdafs_ssh_public_key_file": trust_as_template("{{ lambdafs_ssh_private_key_file }}.pub"),
    }


def run(variables: dict[str, Any]) -> dict[str, Any]:
    loader = DataLoader()
    action = validate_settings.ActionModule(
        task=Task(),
        connection=Mock(),
        play_context=None,
        loader=loader,
        templar=Templar(loader=loader, variables=variables),
        shared_loader_obj=None,
    )
    return dict(action.run(task_vars=variables))


def test_settings_in_order(variables: dict[str, Any]) -> None:
    result = run(variables)
    assert result["problems"] == []
    assert result["changed"] is False
    assert "failed" not in result


def test_blank_settings_are_empty_or_named_once(variables: dict[str, Any]) -> None:
    specs = validate_settings.read_role_options(ROOT / "roles").values()
    optional = [name for options in specs for name, spec in options.items() if spec.get("default") == ""]
    blank = [*optional, "lambdafs_tags", "lambdafs_operator_cidrs", "zookeeper_user"]
    problems = run(variables | dict.fromkeys(blank))["problems"]
    assert [line.split()[0] for line in problems] == ["lambdafs_operator_cidrs", "zookeeper_user"]


def test_the_kubeconfig_of_the_user_is_rejected(variables: dict[str, Any], tmp_path: Path) -> None:
    (tmp_path / "config").write_text("clusters: [{name: production}]")
    paths = {"lambdafs_kubeconfig": str(tmp_path / "config"), "lambdafs_state_dir": str(tmp_path / "state")}
    (problem,) = run(variables | paths | {"lambdafs_eks": True, "lambdafs_eks_cluster_name": "ours"})["problems"]
    assert "lambdafs_kubeconfig" in problem


def encrypt(key: Path) -> None:
    subprocess.run(["ssh-keygen", "-q", "-p", "-a", "1", "-P", "", "-N", "secret", "-f", key], check=True)


def test_a_key_with_a_passphrase_must_be_in_the_agent(
    variables: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = tmp_path / "key"
    plain = Path(shutil.copy(key, tmp_path / "plain"))
    encrypt(key)
    monkeypatch.delenv("SSH_AUTH_SOCK", raising=False)
    assert run(variables)["msg"].endswith(f"run eval $(ssh-agent), then ssh-add {key}")
    with crowded_agent() as agent:
        monkeypatch.setenv("SSH_AUTH_SOCK", agent)
        assert run(variables)["msg"].endswith(f"run ssh-add {key}")
        add_key(agent, plain)
        assert run(variables)["problems"] == []
    assert run(variables)["failed"]


@pytest.mark.parametrize("named_by", ["SSH_AUTH_SOCK", "IdentityAgent"])
def test_a_key_without_a_file_must_be_in_the_agent(
    variables: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, named_by: str
) -> None:
    public = (tmp_path / "key.pub").read_text(encoding="ascii")
    variables |= {"lambdafs_ssh_private_key_file": "", "lambdafs_ssh_public_key": public}
    with crowded_agent() as agent:
        if named_by == "IdentityAgent":
            # ssh finds its configuration through the account, not through HOME
            wrapper = f'#!/bin/sh\nexec {shutil.which("ssh")} -o IdentityAgent={agent} "$@"\n'
            (tmp_path / "ssh").write_text(wrapper, encoding="utf-8")
            (tmp_path / "ssh").chmod(0o700)
            monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
        else:
            monkeypatch.setenv(named_by, agent)
        assert "ssh-add" in run(variables)["msg"]
        add_key(agent, tmp_path / "key")
        assert run(variables)["problems"] == []


def test_what_awx_gives_to_a_job_is_no_setting(variables: dict[str, Any]) -> None:
    assert run(variables | {"awx_job_id": 7, "awx_user_name": "me"})["problems"] == []


def test_all_problems_come_at_once_and_plain(variables: dict[str, Any]) -> None:
    variables |= {
        "lambdafs_zookeeper_count": 4,
        "lambdafs_ndb_datanode_count": "3",
        "lambdafs_cluster_name": trust_as_template("{{ nosuch }}"),
        "lambdafs_zookeper_count": trust_as_template("{{ never_looked_at }}"),
    }
    result = run(variables)
    assert result["failed"] is True
    assert result["msg"] == "\n".join(result["problems"])
    assert [line.split()[:3] for line in result["problems"]] == [
        ["lambdafs_zookeper_count", "is", "not"],
        ["lambdafs_cluster_name", "has", "no"],
        ["lambdafs_zookeeper_count", "is", "4;"],
        ["lambdafs_ndb_datanode_count", "is", "3;"],
    ]
    assert {type(line) for line in result["problems"]} == {str}


def test_names_of_other_hosts_are_looked_at(variables: dict[str, Any]) -> None:
    variables |= {
        "groups": {"all": ["a"]},
        "hostvars": HostVars({"a": {"lambdafs_regoin": "x", "lambdafs_index": "0"}}),
    }
    assert run(variables)["problems"] == [
        "lambdafs_regoin is not a variable of this collection: did you mean lambdafs_region?"
    ]


def test_a_value_that_a_role_would_refuse_on_vms_is_refused_before_there_are_any(variables: dict[str, Any]) -> None:
    variables |= {
        "zookeeper_heap_mb": "512 MB",
        "zookeeper_client_port": "2181 ",
        "ndb_common_install_method": "packages",
        "ndb_mgmd_start_timeout": trust_as_template("{{ what_the_vm_knows }}"),
        "ndb_sql_port": "3306",
    }
    assert run(variables)["problems"] == [
        "ndb_common_install_method is packages; expected auto, archive, package or preinstalled; correct it",
        "zookeeper_client_port is '2181 '; expected an integer; correct it",
        "zookeeper_heap_mb is 512 MB; expected an integer; correct it",
    ]


def test_what_the_roles_and_the_lab_set_is_in_order(variables: dict[str, Any]) -> None:
    files = [ROOT / "roles/settings/vars/main.yml", ROOT / "inventory/lab/group_vars/all/lab.yml"]
    for path in [*ROOT.glob("roles/*/defaults/main.yml"), *files]:
        given = DataLoader().load_from_file(str(path), trusted_as_template=True) or {}
        variables |= {name: value for name, value in given.items() if not name.startswith("lambdafs_")}
    assert run(variables)["problems"] == []


def test_an_open_ssh_port_is_a_warning(variables: dict[str, Any]) -> None:
    result = run(variables | {"lambdafs_operator_cidrs": ["0.0.0.0/0"]})
    assert result["problems"] == []
    assert "whole Internet" in result["warnings"][0]


def test_values_of_upstreams_names_are_refused_by_those_names(
    variables: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AWS_PROFILE", "private")
    variables = {
        **DEFAULTS,
        "lambdafs_ssh_private_key_file": variables["lambdafs_ssh_private_key_file"],
        "aws_profile": "research",
        "aws_region": None,
        "ssh_keypair_name": "<FILL THIS IN>",
        "user_public_ip": "203.0.113",
        "create_hops_fs_client_vm": "perhaps",
        "num_ndb_datanodes": "3",
        "num_lambda_fs_zk_vms": "many",
        # Ours is given too, and counts
        "lambdafs_vpc_name": "mine",
        "vpc_name": "<FILL THIS IN>",
    }
    assert [line.partition(";")[0] for line in run(variables)["problems"]] == [
        "aws_profile is research and AWS_PROFILE is private",
        "aws_region is empty",
        "ssh_keypair_name is <FILL THIS IN>",
        "num_lambda_fs_zk_vms (lambdafs_zookeeper_count) is many",
        "create_hops_fs_client_vm is perhaps",
        "num_ndb_datanodes (lambdafs_ndb_datanode_count) is 3",
        "user_public_ip (lambdafs_operator_cidrs) contains '203.0.113/32'",
    ]


def test_a_collection_without_its_specs_says_so(tmp_path: Path) -> None:
    with pytest.raises(AnsibleError, match=r"argument_specs\.yml is missing"):
        validate_settings.read_role_options(tmp_path)


def test_running_namenodes_of_hopsfs_on_the_database_of_lambdafs_get_a_warning(variables: dict[str, Any]) -> None:
    variables |= {"lambdafs_eks": True, "lambdafs_ndb_database": "one", "lambdafs_hopsfs_database": "one"}
    variables |= {"lambdafs_namenode_cache": True}
    assert run(variables)["warnings"] == []
    (warning,) = run(variables | {"groups": {"namenode_hopsfs": ["i-1"]}})["warnings"]
    assert warning.startswith("λFS and HopsFS both serve database one")
