"""A host that is unreachable or outside --limit never lets a destructive step run."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest
import yaml

from tests.repository import PLAYBOOK_FILES, ROOT, playbook_file
from tests.unit.static_hosts import play, write_inventory

# They change nothing after a play on VMs, or protect each step with lambdafs.cluster._guard and tolerate lost hosts
_TOLERANT = {"scope", "verify_tiers", "backup", "restore"}
_EVERY_TASK = {"ANSIBLE_STDOUT_CALLBACK": "default"}
_GROUPS = {"ndb_mgmd": ["manager"], "ndb_datanode": ["data0", "data1"], "driver_lambdafs": ["driver"]}


@pytest.mark.parametrize("path", PLAYBOOK_FILES, ids=lambda path: path.stem)
def test_a_fatal_play_on_vms_ends_the_run(path: Path) -> None:
    """With any_errors_fatal alone, the hosts of other plays continue when one is unreachable."""
    plays = [one for one in yaml.safe_load(path.read_text(encoding="utf-8")) if one.get("any_errors_fatal")]
    on_vms = [one for one in plays if "localhost" not in one["hosts"] and path.stem not in _TOLERANT]
    assert [one["name"] for one in on_vms if one.get("max_fail_percentage") != 0] == []


def plays_of(directory: Path, playbook: str, *names: str) -> Path:
    """A playbook with selected plays of one of ours; the plays before them need AWS."""
    plays = yaml.safe_load(playbook_file(playbook).read_text(encoding="utf-8"))
    chosen = [one for one in plays if one["name"] in names]
    assert len(chosen) == len(names)
    for path in ("plays", "plays/tasks"):
        (directory / Path(path).name).symlink_to(ROOT / "playbooks" / path)
    (directory / "play.yml").write_text(yaml.safe_dump(chosen), encoding="utf-8")
    return directory / "play.yml"


def no_units(directory: Path) -> str:
    """A PATH whose systemctl knows no unit: this machine is the reachable VM, and may have no systemd."""
    script = '#!/bin/sh\necho LoadState=not-found\n[ "$1" != is-active ] || exit 4\n'
    (directory / "systemctl").write_text(script, encoding="ascii")
    (directory / "systemctl").chmod(0o755)
    return f"{directory}{os.pathsep}{os.environ['PATH']}"


def test_stop_leaves_ndb_running_when_a_data_node_with_an_instance_store_is_unreachable(tmp_path: Path) -> None:
    playbook = plays_of(tmp_path, "stop", "Check where those data nodes store their data", "Stop the VMs and EKS nodes")
    inventory = write_inventory(tmp_path, _GROUPS, unreachable=["data1"])
    given = {"lambdafs_index": 0, "__stop_unsure": [{"name": name, "id": f"i-{name}"} for name in ("data0", "data1")]}
    # A data node without packages queries the manager for the cluster's version
    arguments = ("--tags", "ndb", "-e", json.dumps(given), "-e", "private_ip_address=127.0.0.1")
    code, output = play(playbook, inventory, *arguments, PATH=no_units(tmp_path), AWS_MAX_ATTEMPTS="1", **_EVERY_TASK)
    assert code != 0
    assert "Refusing to stop NDB: the check 'data survives a stop' did not pass on data1 in" in output, output
    assert "aws_compute" not in output


@pytest.mark.parametrize("selection", ["--tags=openwhisk", "--skip-tags=ndb"])
def test_a_stop_without_ndb_does_not_inspect_the_data_nodes(tmp_path: Path, selection: str) -> None:
    playbook = plays_of(tmp_path, "stop", "Check where those data nodes store their data")
    code, output = play(playbook, write_inventory(tmp_path, _GROUPS), selection, "-e", "lambdafs_index=0")
    assert code == 0, output


def test_an_experiment_stays_unfinished_if_the_inventory_has_lost_a_driver(tmp_path: Path) -> None:
    playbook = plays_of(tmp_path, "experiment", "Draw the figure")
    saved = tmp_path / "groups.json"
    saved.write_text("{}", encoding="ascii")
    given = {"experiment_dir": str(tmp_path), "__experiment_first_drivers": ["driver", "gone"]}
    code, output = play(playbook, write_inventory(tmp_path, _GROUPS), "-e", json.dumps(given))
    assert code != 0
    assert "The inventory has lost gone, expected" in output, output
    assert saved.exists()


@pytest.mark.parametrize(
    ("limit", "shown"),
    [("all,localhost", "UNREACHABLE"), ("localhost,other", "Refusing to terminate surplus instances")],
)
def test_a_surplus_vm_that_was_not_checked_stays(tmp_path: Path, limit: str, shown: str) -> None:
    inventory = write_inventory(tmp_path, {"ndb_sql": ["sql0", "sql1"], "others": ["other"]}, unreachable=["sql0"])
    arguments = ("--limit", limit, "-e", "lambdafs_index=0 lambdafs_ndb_sql_count=0")
    code, output = play("playbooks/plays/retire.yml", inventory, *arguments, PATH=no_units(tmp_path), **_EVERY_TASK)
    assert code != 0, output
    assert shown in output, output
    assert "aws_compute" not in output, output


def test_a_surplus_vm_whose_sql_node_has_stopped_passes_its_check(tmp_path: Path) -> None:
    """A stored inventory, such as AWX's, lacks the defaults of the connection's settings."""
    names = ("Determine the members of each tier", "Check whether their tiers still use the surplus VMs")
    given = {"lambdafs_index": 0, "lambdafs_ndb_sql_count": 0, "ansible_user": "{{ lambdafs_ssh_user }}"}
    playbook, inventory = plays_of(tmp_path, "retire", *names), write_inventory(tmp_path, {"ndb_sql": ["sql0"]})
    code, output = play(playbook, inventory, "-e", json.dumps(given), PATH=no_units(tmp_path), **_EVERY_TASK)
    assert code == 0, output
    assert "sql0 : ok=2 " in output, output


def test_a_surplus_vm_that_the_inventory_lacks_stays(tmp_path: Path) -> None:
    states = {"runs": "running", "rests": "stopped"}
    listed = {
        "_aws_compute_plan": {"retire": [{"id": name, "name": name, "tier": "zookeeper"} for name in states]},
        "__lambdafs_listed": {"instances": [{"id": name, "state": state} for name, state in states.items()]},
    }
    code, output = play("playbooks/plays/retire.yml", write_inventory(tmp_path, {}), "-e", json.dumps(listed))
    assert code != 0, output
    assert "'use of surplus VMs' did not pass on runs in" in output, output


@pytest.mark.parametrize(
    ("changed", "unreachable", "limit", "shown"),
    [
        ("resizing", ["data0"], "all,localhost", "UNREACHABLE"),
        ("resizing", [], "localhost,driver", "the check 'data node can be resized' did not pass on data0"),
        ("growing", [], "localhost,driver", "the check 'growing' did not pass on data0"),
    ],
)
def test_a_resize_fails_when_it_cannot_check_a_data_node(tmp_path, changed, unreachable, limit, shown):
    inventory = write_inventory(tmp_path, _GROUPS, unreachable)
    given = {
        "lambdafs_index": 0,
        "confirm_resize": "lambdafs",
        "lambdafs_cluster_name": "lambdafs",
        "_aws_compute_plan": {
            "resize": [{"id": "i-0", "name": "data0", "instance_type": "r5.large"}] * (changed == "resizing"),
            "start": [],
        },
        "__aws_compute_listed": [{"id": "i-0", "name": "data0", "tags": {"Component": "NDB_DataNodeVM"}}],
        "__aws_compute_volume_plan": {"grow": {"data0": [{"id": "vol-0"}]} if changed == "growing" else {}},
    }
    code, output = play(
        "playbooks/plays/resize.yml", inventory, "--limit", limit, "-e", json.dumps(given), **_EVERY_TASK
    )
    assert code != 0, output
    assert shown in output, output
    assert "Stop the VM" not in output, output


@pytest.mark.parametrize(
    ("playbook", "name", "refusal"),
    [
        ("rolling_restart", "Restart the NDB management servers", "restart NDB's nodes"),
        ("rolling_restart", "Restart the data nodes", "restart NDB's nodes"),
        ("rolling_restart", "Restart the SQL nodes", "restart NDB's nodes"),
        ("upgrade", "Check that the upgrade may begin", "upgrade NDB"),
        ("drivers", "Format new file systems", "format the file system again"),
        ("old_password", "Discard the old database password, if any", "discard the old password"),
    ],
)
def test_a_step_fails_without_its_check(tmp_path: Path, playbook: str, name: str, refusal: str) -> None:
    inventory = write_inventory(tmp_path, _GROUPS, unreachable=["manager", "data0", "data1", "driver"])
    code, output = play(plays_of(tmp_path, playbook, name), inventory, "-e", "lambdafs_index=0 confirm_format=lambdafs")
    assert code != 0, output
    assert f"Refusing to {refusal}:" in output, output
    assert "UNREACHABLE" not in output, output


def test_teardown_cannot_start_after_its_confirmation_task(tmp_path: Path) -> None:
    inventory = write_inventory(tmp_path, {})
    code, output = play("playbooks/teardown.yml", inventory, "--start-at-task", "Remove the deployment")
    assert code != 0, output
    assert "Refusing to remove the deployment" in output, output


_FIRST_START = """
- hosts: ndb_datanode
  gather_facts: false
  tasks:
    - ansible.builtin.set_fact:
        _ndb_datanode_plan:
          id: 3
          nodes: [{name: data0, id: 3, kind: datanode}, {name: data1, id: 4, kind: datanode}]
          server: {data_node: {known_ids: [3, 4], has_data: "{{ inventory_hostname in with_data }}"}}
          service: {settled: false, restart_reasons: [], command: ""}
          files: []
          volume: {}
        __ndb_datanode_manager_disks: {results: []}
        _ndb_datanode_cluster: {nodes: [], outdated_ids: [], newcomer_ids: [], stranded_ids: []}
    - ansible.builtin.import_role: {name: lambdafs.cluster.ndb_datanode, tasks_from: guard.yml}
"""


@pytest.mark.parametrize(("with_data", "refused"), [("none", True), ("data0", False)])
def test_an_empty_data_node_does_not_start_while_its_peer_is_unknown(
    tmp_path: Path, with_data: str, refused: bool
) -> None:
    (tmp_path / "play.yml").write_text(_FIRST_START, encoding="utf-8")
    arguments = ("--limit", "data0", "-e", f"with_data={with_data}")
    code, output = play(tmp_path / "play.yml", write_inventory(tmp_path, _GROUPS), *arguments)
    assert (code != 0) == refused, output
    assert ("did not pass on data1" in output) == refused, output
