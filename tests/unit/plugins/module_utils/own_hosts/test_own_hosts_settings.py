"""What is rejected, and what is derived, for the user's own machines."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.inspection import inspect_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.inventory import group_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.job import job_state_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.obstacles import SETTINGS
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.settings import (
    aws_settings,
    defaults,
    fixed_settings,
    given_problems,
    scope_problems,
)
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.given_settings import setting_defaults
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import ROLES, read_role_options

from tests.repository import ROOT

GROUPS = {"zookeeper": ["a"], "ndb_mgmd": ["a"], "ndb_datanode": ["b", "c"], "web": ["d"]}
OF_AWS = aws_settings(read_role_options(ROLES))


@pytest.mark.parametrize(
    "name",
    ["lambdafs_vpc_id", "lambdafs_zookeeper_count", "lambdafs_eks_version", "aws_region", "eks_openwhisk_internal"],
)
def test_a_setting_of_aws_is_rejected_by_name(name):
    (problem,) = given_problems({name: "5", "lambdafs_ndb_replicas": 1, "zookeeper_jvm_heap_size": 9}, GROUPS, OF_AWS)
    assert name in problem


def test_a_new_setting_applies_everywhere_unless_its_description_says_otherwise():
    options = {"lambdafs_new": {"description": "New."}, "lambdafs_billed": {"description": ["New.", "Only for AWS."]}}
    assert aws_settings({"settings": options}) & options.keys() == {"lambdafs_billed"}


def test_the_settings_that_a_backup_has_saved_are_accepted():
    assert list(given_problems(fixed_settings(GROUPS) | defaults({}, 4000, None), GROUPS, OF_AWS)) == []


def test_every_derived_or_inspected_setting_exists():
    assert {*fixed_settings(GROUPS), *defaults({}, 0, None)} <= setting_defaults().keys()
    assert [name for name in SETTINGS if "{{" in str(setting_defaults()[name]) or not setting_defaults()[name]] == []


def test_the_defaults_leave_what_is_given():
    alone = defaults({}, 4000, None)
    assert (alone["lambdafs_eks"], alone["ndb_datanode_data_device"], alone["ndb_mgmd_datanode_memory_mb"]) == (
        (False, "", 4000)
    )
    given = {"lambdafs_kubeconfig": "x", "ndb_datanode_data_device": "/dev/sdb"}
    found = defaults(given, 0, None)
    assert (found["lambdafs_eks"], found.keys() & given) == (True, set())


def test_openwhisk_has_volumes_without_a_storage_class():
    assert (setting_defaults() | defaults({"lambdafs_kubeconfig": "x"}, 0, None))["eks_openwhisk_persistence"] is True


def test_playbooks_and_tags_of_aws_are_rejected():
    assert [len(list(scope_problems(*run))) for run in (("stop", []), ("site", ["eks"]), ("site", ["ndb"]))] == [
        1,
        1,
        0,
    ]


@pytest.mark.parametrize(
    ("groups", "name"),
    [
        ({"ndb_mgmd": []}, "ndb_mgmd"),
        ({"namenodes_hopsfs": ["b"]}, "namenode_hopsfs"),
        ({"driver_lambdafs": ["a"], "namenode_hopsfs": ["a"]}, "driver_lambdafs"),
        ({"driver_hopsfs": ["a"], "client_hopsfs": ["a"]}, "client_hopsfs"),
        ({"zookeeper": ["localhost"]}, "localhost"),
    ],
)
def test_groups_that_cannot_work_are_named(groups, name):
    (problem,) = group_problems(GROUPS | groups)
    assert name in problem


def test_a_host_is_inspected(tmp_path, monkeypatch):
    files = {
        "etc/os-release": 'PRETTY_NAME="Ubuntu 24.04"\nID=ubuntu\nID_LIKE=debian\n',
        "etc/ssh/ssh_host_ed25519_key.pub": "ssh-ed25519 AAAA root@node\n",
        "proc/net/fib_trie": (
            "  |-- 10.0.0.0\n     /24 link UNICAST\n  |-- 10.0.0.5\n     /32 host LOCAL\n"
            "  |-- 10.0.0.255\n     /32 link BROADCAST\n  |-- 127.0.0.1\n     /32 host LOCAL\n"
        ),
        "proc/net/route": (
            "Iface Destination Gateway Flags RefCnt Use Metric Mask\n"
            "eth0 00000000 0100000A 0003 0 0 0 00000000\neth0 0000000A 00000000 0001 0 0 0 00FFFFFF\n"
        ),
        "sys/class/block/vdz/size": "4096\n",
        "etc/systemd/system/ndb-sql.service": (ROOT / "roles/ndb_sql/templates/ndb-sql.service.j2").read_text("utf-8"),
        "etc/systemd/system/zookeeper.service": "[Unit]\nDescription=ZooKeeper server 0\n",
        "used/thesis": "",
        "mounted/lost+found/.keep": "",
    }
    for name, content in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(content, encoding="utf-8")
    monkeypatch.setenv("SSH_CONNECTION", "10.0.0.9 50000 10.0.0.5 2222")
    found = inspect_host([str(tmp_path / name) for name in ("used", "mounted", "missing")], "/dev/vdz", tmp_path)
    assert (found["system"], found["is_debian"], found["has_systemd"]) == ("Ubuntu 24.04", True, False)
    assert (found["addresses"], found["likely_addresses"][0]) == (["10.0.0.5"], "10.0.0.5")
    assert (found["host_keys"], found["occupied"]) == (["ssh-ed25519 AAAA"], [str(tmp_path / "used")])
    assert (found["networks"], found["ssh_port"], found["storage_mb"]) == (["10.0.0.0/24"], 2222, 2)
    found = inspect_host([], str(tmp_path / "missing/ndb"), tmp_path)
    assert found["own_units"] == ["ndb-sql.service"]
    assert found["storage_mb"] == pytest.approx(shutil.disk_usage(tmp_path).free / 2**20, rel=0.2)


@pytest.mark.parametrize(
    ("directory", "is_rejected"),
    [("/var/lib/state", True), ("/runner/project/state", True), ("/dev/shm/a", True), ("/mnt/my state/a", False)],
)
def test_a_job_of_awx_needs_its_state_on_a_volume(directory, is_rejected):
    mounts = (
        "overlay / overlay rw 0 0\n/dev/sda /runner xfs rw 0 0\nshm /dev/shm tmpfs rw 0 0\n"
        "nas:/x /mnt/my\\040state nfs4 rw 0 0\n"
    )
    problems = list(job_state_problems(Path(directory), mounts))
    assert ["lambdafs_state_dir" in one for one in problems] == [True] * is_rejected


@pytest.mark.parametrize(("left", "is_occupied"), [("version-2", False), ("ndb_3_fs", False), ("ndb_3_fs/D1", True)])
def test_empty_directories_are_in_the_way_only_if_a_data_node_takes_them_for_data(tmp_path, left, is_occupied):
    (tmp_path / "data" / left).mkdir(parents=True)
    assert bool(inspect_host([str(tmp_path / "data")], root=tmp_path)["occupied"]) is is_occupied
    (tmp_path / "data" / left / "notes.txt").touch()
    assert inspect_host([str(tmp_path / "data")], root=tmp_path)["occupied"]
