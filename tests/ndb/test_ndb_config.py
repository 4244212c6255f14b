"""The configuration and the management protocol against a real management server with two data nodes."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.cluster_view import query_configurations
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.management import Management, ManagementError
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_config as ndb_config
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_config_rollback, ndb_cluster_info

from tests.ndb.cluster import MANAGER, NdbCluster, free_port, host_of
from tests.ndb.modules import run_module


@pytest.fixture
def management(ndb: NdbCluster) -> Iterator[Management]:
    with Management(ndb.addresses[0], 30) as connection:
        yield connection


def configure(ndb: NdbCluster, **changes: Any) -> dict[str, Any]:
    return run_module(ndb_config, **{**ndb.config_arguments(), **changes})


@pytest.fixture
def configured(ndb: NdbCluster) -> Iterator[None]:
    """The cluster runs with the module's configuration, before and after the test."""
    configure(ndb, reload=True)
    yield
    assert "failed" not in configure(ndb, reload=True)


def test_nodes_and_their_states_are_reported(ndb: NdbCluster) -> None:
    found = run_module(ndb_cluster_info, connectstring=ndb.connectstring, wait_for="started", generations=True)
    states = {node["id"]: node["state"] for node in found["nodes"] if node["connected"]}
    assert states == {1: "connected", 3: "started", 4: "started", 145: "connected"}
    assert found["node_groups"] == {"0": [3, 4]}
    assert found["managers"][0]["id"] == MANAGER
    assert {node["config_generation"] for node in found["nodes"] if node["kind"] == "datanode"} != {None}


def test_a_validation_leaves_nothing_in_the_data_directory(ndb: NdbCluster, tmp_path: Path) -> None:
    data_dir = tmp_path / "data"
    data_dir.mkdir()
    unused = {"path": str(tmp_path / "config.ini"), "data_dir": str(data_dir), "config_dir": str(data_dir)}
    assert configure(ndb, **unused, port=free_port())["changed"]
    assert list(data_dir.iterdir()) == []


def test_a_condition_that_times_out_is_reported(ndb: NdbCluster) -> None:
    found = run_module(
        ndb_cluster_info, connectstring=ndb.connectstring, wait_for="connected", node_ids=[146], timeout=0.2
    )
    assert found["msg"] == "after 0.2 s: node 146 is no_contact, expected connected"


def test_errors_quote_the_server(ndb: NdbCluster, management: Management) -> None:
    with pytest.raises(ManagementError, match="node already in nodegroup"):
        management.create_node_group(ndb.data_node_ids)
    with pytest.raises(ManagementError, match="Could not load configuration from"):
        management.reload_config(str(ndb.directory / "no-such-file"))
    with pytest.raises(ManagementError, match="Nodeid 9 does not exist"):
        management.configuration(9)


@pytest.mark.usefixtures("configured")
def test_the_running_configuration_is_no_change(ndb: NdbCluster) -> None:
    found = configure(ndb, reload=True)
    assert (found["changed"], found["changes"], found["restart"]) == (False, [], "none")
    assert found["newcomers"] == []


@pytest.mark.usefixtures("configured")
def test_a_changed_parameter_is_applied_and_the_nodes_to_restart_are_reported(
    ndb: NdbCluster, management: Management
) -> None:
    generation = management.generation()
    arguments = {"parameters": {**ndb.parameters, "LongMessageBuffer": "3M"}, "reload": True}
    planned = configure(ndb, **arguments, _ansible_check_mode=True, _ansible_diff=True)
    assert planned["changed"]
    assert "LongMessageBuffer: 2097152 -> 3145728" in planned["diff"][-1]["prepared"]
    assert management.generation() == generation
    found = configure(ndb, **arguments)
    assert (found["restart"], found["reloaded"]) == ("node", True)
    assert [(change["name"], change["node_ids"]) for change in found["changes"]] == [("LongMessageBuffer", [3, 4])]
    assert management.generation() == generation + 1
    view = ndb.status().view
    assert view is not None
    configurations = query_configurations(view, 30)
    assert (configurations.outdated, configurations.stranded) == ([3, 4], [])
    assert configure(ndb, **arguments)["changed"] is False


@pytest.mark.usefixtures("configured")
@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"replicas": 1}, "1 replicas requested but the cluster was created with 2, expected 2"),
        ({"replicas": 3}, "2 data nodes found, expected a multiple of 3 replicas"),
        ({"parameters": {"NoOfFragmentLogParts": 8}}, "ndb_mgmd_confirm_restart=initial"),
        ({"datanode_port": 2202}, "ndb_mgmd_confirm_restart=system"),
        (
            {"parameters": {"MaxNoOfConcurrentOperations": 100, "TransactionMemory": None}},
            "rejected the configuration .*: at line .* must be greater than",
        ),
        ({"parameters": {"NoSuchParameter": 1}}, "rejected the configuration .*NoSuchParameter"),
        ({"parameters": {"DataMemory": "8GB"}}, "DataMemory is '8GB', expected 1M to 16384G"),
        (
            {"parameters": {"DataMemory": "1M", "MinFreePct": 90}},
            r"DataMemory would be 1M and data node \d uses \d+ MiB",
        ),
        ({"resize_to_mib": 512}, "available on the new instance type of 512 MiB"),
    ],
)
def test_unsupported_changes_are_rejected_before_any_change(
    ndb: NdbCluster, changes: dict[str, Any], message: str
) -> None:
    before = ndb.config.read_text(encoding="utf-8")
    extra = {"parameters": {**ndb.parameters, **changes["parameters"]}} if "parameters" in changes else changes
    found = configure(ndb, **extra, reload=True)
    assert found["failed"]
    assert re.search(message, found["msg"]), found["msg"]
    assert ndb.config.read_text(encoding="utf-8") == before


@pytest.mark.usefixtures("configured")
def test_a_rollback_restores_what_the_data_nodes_run_with_and_keeps_added_nodes(ndb: NdbCluster) -> None:
    sql_node = {"name": "added", "id": 146, "kind": "sql", "host": "127.0.9.98"}
    nodes = [*ndb.nodes(), sql_node]
    # Written and never loaded, loaded and never rolled out, and changed once more
    for size, reload in (("72M", False), ("64M", True), ("56M", True)):
        assert configure(ndb, nodes=nodes, parameters={**ndb.parameters, "DataMemory": size}, reload=reload)["changed"]
    given = ndb.config_arguments()
    arguments = {name: given[name] for name in ("path", "host", "port")} | {"owner": "root", "group": "root"}
    found = run_module(_ndb_config_rollback, **arguments)
    assert found.get("undone") == ["datanode 3, 4: DataMemory: 80M -> 56M"], found
    assert not run_module(_ndb_config_rollback, **arguments)["changed"]
    assert configure(ndb, nodes=nodes, reload=True)["changes"] == []


# Must follow the test of the rollback. A system restart removes config.ini.previous, and no new copy is saved until the
# data nodes have restarted, which these tests never do.
@pytest.mark.usefixtures("configured")
def test_another_port_of_the_data_nodes_needs_a_system_restart(ndb: NdbCluster) -> None:
    def stranded(port: int) -> list[int]:
        assert configure(ndb, datanode_port=port, confirm_restart="system", reload=True)["restart"] == "system"
        return list(run_module(ndb_cluster_info, connectstring=ndb.connectstring, generations=True)["stranded_ids"])

    assert [stranded(free_port()), stranded(0)] == [[3, 4], []]


@pytest.mark.usefixtures("configured")
def test_removed_or_moved_nodes_are_rejected(ndb: NdbCluster) -> None:
    nodes = ndb.nodes()
    moved = [{**node, "host": "127.0.9.99"} if node["id"] == 4 else node for node in nodes]
    refused = configure(ndb, nodes=moved, confirm_restart="system")
    assert "data node 4 would move to 127.0.9.99 but still runs at 127.0.9.4" in refused["msg"]
    renumbered = [{**node, "id": 5} if node["id"] == 4 else node for node in nodes]
    assert "data node 4 at 127.0.9.4 would get ID 5, expected the same ID" in configure(ndb, nodes=renumbered)["msg"]
    fewer = [node for node in nodes if node["kind"] != "datanode"]
    fewer += [{"name": f"n{i}", "id": i, "kind": "datanode", "host": host_of(i)} for i in (5, 6)]
    assert "expected data node 3, 4 as well" in configure(ndb, nodes=fewer)["msg"]


def test_a_first_configuration_is_checked_with_and_without_the_binary(ndb: NdbCluster, tmp_path: Path) -> None:
    fresh = {"path": str(tmp_path / "config.ini"), "config_dir": str(tmp_path), "port": 1}
    planned = configure(ndb, **fresh, program="", _ansible_check_mode=True)
    assert (planned["changed"], planned["restart"]) == (True, "none")
    assert not (tmp_path / "config.ini").exists()
    assert configure(ndb, **fresh)["changed"] is True
    assert configure(ndb, **fresh)["changed"] is False


@pytest.mark.usefixtures("configured")
def test_a_manager_that_lost_its_disk_gets_the_clusters_configuration_back(ndb: NdbCluster) -> None:
    kept = configure(ndb, reload=True)["content"]
    ndb.kill(MANAGER)
    shutil.rmtree(ndb.node_directory(MANAGER))
    ndb.config.unlink()
    with_data = {"data_node_ids": ndb.data_node_ids}
    refused = configure(ndb, **with_data)
    assert refused["failed"]
    assert "data nodes 3, 4 have the cluster's data, expected the copy that each run saves" in refused["msg"]
    assert not ndb.config.exists()
    assert "failed" not in configure(ndb, **with_data, confirm_new=True, _ansible_check_mode=True)
    grown = [*ndb.nodes(), *({"name": f"n{i}", "id": i, "kind": "datanode", "host": host_of(i)} for i in (5, 6))]
    assert configure(ndb, **with_data, kept=kept, nodes=grown, _ansible_check_mode=True)["newcomers"] == [5, 6]
    assert "created with 2" in configure(ndb, **with_data, kept=kept, replicas=1)["msg"]
    on_spare = {**with_data, "kept": kept.replace(f"={host_of(MANAGER)}\n", "=192.0.2.1\n")}
    assert "the address 192.0.2.1 " in configure(ndb, **on_spare)["msg"]
    assert configure(ndb, **on_spare, confirm_restart="system", _ansible_check_mode=True)["restart"] == "system"
    assert configure(ndb, **with_data, kept=kept)["content"] == kept
    ndb.launch(MANAGER)
    ndb.wait_started()
    ndb.wait("connected", [145])
    assert configure(ndb, reload=True)["changed"] is False
