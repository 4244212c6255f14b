"""The modules that query a management server, without one, and the configuration before installation."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_config as ndb_config
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_node_groups as ndb_node_groups
from ansible_collections.lambdafs.cluster.plugins.modules import ndb_cluster_info

from tests.ndb.modules import run_module

NOBODY = {"connectstring": "127.0.0.1:1"}
SOCKET = {"login_socket": "/nonexistent/mysqld.sock"}


def config(root: Path, **more: Any) -> dict[str, Any]:
    """Arguments of _ndb_config for a first run."""
    nodes = [("m", 1, "mgmd"), ("d", 3, "datanode"), ("e", 4, "datanode"), ("m", 145, "sql")]
    return {
        "owner": root.owner(),
        "group": root.group(),
        "path": str(root / "config.ini"),
        "nodes": [{"name": n, "id": i, "kind": kind, "host": f"10.0.0.{ord(n)}"} for n, i, kind in nodes],
        "data_dir": "/m",
        "config_dir": str(root / "cache"),
        "datanode_data_dir": "/d",
        "port": 1,
        "host": "127.0.0.1",
        "memory_mb": 8192,
        "cpus": 2,
        **more,
    }


def test_info_reports_that_no_server_responds() -> None:
    found = run_module(ndb_cluster_info, **NOBODY)
    assert "failed" not in found
    assert (found["nodes"], found["met"], found["config_generation"]) == ([], False, None)


def test_info_fails_if_no_server_responds_in_time() -> None:
    found = run_module(ndb_cluster_info, **NOBODY, wait_for="answering", timeout=0)
    assert found["failed"]
    assert "no management server responds (127.0.0.1:1:" in found["msg"]


def test_info_in_check_mode_does_not_fail() -> None:
    assert "failed" not in run_module(ndb_cluster_info, **NOBODY, wait_for="started", _ansible_check_mode=True)


def test_info_reports_a_wrong_connectstring() -> None:
    assert run_module(ndb_cluster_info, connectstring="host:port")["msg"].startswith("connectstring: 'host:port' found")


def test_node_groups_need_a_management_server_but_not_in_check_mode() -> None:
    assert "no management server responds" in run_module(ndb_node_groups, **NOBODY, **SOCKET)["msg"]
    planned = run_module(ndb_node_groups, **NOBODY, **SOCKET, _ansible_check_mode=True)
    assert planned["changed"] is False
    assert "no management server responds" in planned["reason"]


def test_a_first_configuration_is_planned_in_check_mode_with_its_diff(tmp_path: Path) -> None:
    planned = run_module(ndb_config, **config(tmp_path), _ansible_check_mode=True, _ansible_diff=True)
    assert planned["changed"]
    assert "NodeId=145" in planned["diff"][0]["after"]
    assert planned["parameters"]["DataMemory"] in planned["diff"][0]["after"]
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"replicas": 3}, "2 data nodes found, expected a multiple of 3 replicas"),
        ({"memory_mb": 1024, "parameters": {"DataMemory": "2G"}}, "use a larger VM"),
        ({"deployments": 9000}, "expected at most 20320"),
    ],
)
def test_an_impossible_configuration_is_rejected_in_one_line(
    tmp_path: Path, changes: dict[str, Any], message: str
) -> None:
    found = run_module(ndb_config, **config(tmp_path, **changes))
    assert found["failed"]
    assert message in found["msg"]
    assert "\n" not in found["msg"]
    assert list(tmp_path.iterdir()) == []


def ran(root: Path, **more: Any) -> dict[str, Any]:
    """Arguments of _ndb_config where a management server has run with what `more` gave, and is down."""
    assert "failed" not in run_module(ndb_config, **config(root, **more))
    (root / "cache").mkdir()
    (root / "cache" / "ndb_1_config.bin.1").touch()
    return config(root, **more)


def test_a_resized_vm_keeps_what_only_an_initial_restart_would_change(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    before = ran(tmp_path, memory_mb=16384, cpus=8)
    larger = {**before, "memory_mb": 131072, "cpus": 16}
    found = run_module(ndb_config, **larger, _ansible_check_mode=True)
    assert (found["parameters"]["NumCPUs"], found["restart"]) == ("8", "node")
    output = capsys.readouterr().err
    assert "keep NumCPUs=8 although 16 fits their VMs" in output
    assert "keep FragmentLogFileSize=160M although 1G fits their VMs, and a full redo log aborts writes" in output
    confirmed = run_module(ndb_config, **larger, confirm_restart="initial", _ansible_check_mode=True)
    assert (confirmed["parameters"]["NumCPUs"], confirmed["restart"]) == ("16", "initial")
    assert capsys.readouterr().err == ""
    requested = run_module(ndb_config, **{**larger, "parameters": {"NumCPUs": 16}})
    assert "NumCPUs: 8 -> 16 needs an initial restart" in requested["msg"]


def test_a_rerun_after_a_stop_changes_nothing(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    found = run_module(ndb_config, **ran(tmp_path))
    assert (found["changed"], found["changes"]) == (False, [])
    assert capsys.readouterr().err == ""
