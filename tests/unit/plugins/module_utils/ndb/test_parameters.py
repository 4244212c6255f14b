from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import (
    GIB,
    KIB,
    MIB,
    PARAMETERS,
    InvalidParameter,
    as_text,
    data_node_parameters,
    free_memory,
    number_of,
    restart_of,
    schema_limits,
    size_text,
    sized,
    strongest,
)

from tests.unit.roles.role_templates import Roles

SMALL = {
    "DataMemory": "80M",
    "SharedGlobalMemory": "24M",
    "TransactionMemory": "24M",
    "TotalSendBufferMemory": "4M",
    "DiskPageBufferMemory": "4M",
    "RedoBuffer": "1M",
    "LongMessageBuffer": "2M",
    "NoOfFragmentLogParts": 4,
    "AutomaticThreadConfig": False,
    "MaxNoOfExecutionThreads": 2,
}


@pytest.mark.parametrize(
    ("value", "number"),
    [("8G", 8 * GIB), ("512k", 512 * KIB), (7, 7), (True, 1), ("N", 0), ("8GB", None), ("", None), ("-1", None)],
)
def test_values_are_read_as_ndb_reads_them(value: object, number: int | None) -> None:
    assert number_of(value) == number


@pytest.mark.parametrize(("number", "text"), [(8 * GIB, "8G"), (1536 * MIB, "1536M"), (5 * KIB, "5K"), (1001, "1001")])
def test_sizes_get_the_largest_unit(number: int, text: str) -> None:
    assert size_text(number) == text
    assert number_of(text) == number


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("DataMemory", "8GB", "DataMemory is '8GB', expected 1M to 16384G with the unit K, M or G"),
        ("DataMemory", "1K", "DataMemory is 1K, expected 1M to"),
        ("TimeBetweenEpochs", 40000, "TimeBetweenEpochs is 40000, expected 0 to 32000 milliseconds"),
        ("AutomaticThreadConfig", "maybe", "expected true or false"),
        ("MaxNoOfConcurrentScans", 501, "expected 2 to 500"),
        ("BackupDataDir", "/a\n[ndbd]", "BackupDataDir has a line break"),
        ("NoOfFragmentLogParts", 5, "NoOfFragmentLogParts is 5, expected 4, 6, 8, 10, 12, 16, 20, 24 or 32"),
        ("nooffragmentlogparts", 18, "expected 4, 6, 8"),
    ],
)
def test_values_out_of_range_are_rejected(name: str, value: object, message: str) -> None:
    with pytest.raises(InvalidParameter, match=message):
        as_text(name, value)


def test_a_parameter_that_is_not_in_the_table_is_passed_on() -> None:
    assert as_text("StringMemory", 25) == "25"
    assert restart_of("StringMemory") == "node"


def test_parameters_that_need_more_than_a_restart_of_each_node() -> None:
    """Those with the flags CI_RESTART_SYSTEM or CI_RESTART_INITIAL among the data nodes' in NDB's ConfigInfo.cpp."""
    needs = {restart: {name for name in PARAMETERS if restart_of(name) == restart} for restart in ("system", "initial")}
    assert needs["system"] == {"HostName", "ServerPort", "ExecuteOnComputer", "UseShm"}
    assert needs["initial"] == {
        *("NoOfReplicas", "Diskless", "DataDir", "FileSystemPath", "BackupDataDir", "EncryptedFileSystem"),
        *("NoOfFragmentLogParts", "NoOfFragmentLogFiles", "FragmentLogFileSize", "InitFragmentLogFiles"),
        *("FileSystemPathDD", "FileSystemPathDataFiles", "FileSystemPathUndoFiles"),
        *("AutomaticThreadConfig", "NumCPUs", "MaxNoOfExecutionThreads", "ThreadConfig"),
        *("InitialLogfileGroup", "InitialTablespace"),
    }
    assert restart_of("encryptedfilesystem") == "initial"


def test_names_are_read_in_any_spelling() -> None:
    values, _needed = data_node_parameters({"DataMemory": "", "datamemory": "8g"}, 126_000, 16, 20)
    assert values["DataMemory"] == "8G"
    assert "datamemory" not in values
    with pytest.raises(InvalidParameter, match="hostname set, expected none"):
        data_node_parameters({"hostname": "x"}, 126_000, 16, 20)


def test_the_strongest_restart_counts() -> None:
    assert strongest([]) == "none"
    assert strongest(["node", "initial", "system"]) == "initial"


@pytest.mark.parametrize("deployments", [1, 20, 200, 1000])
def test_limits_are_large_enough_for_the_schema(deployments: int) -> None:
    room = max(deployments, 200)
    limits = schema_limits(deployments)
    assert limits["MaxNoOfTables"] >= 77 + 2 * room + 9
    assert limits["MaxNoOfOrderedIndexes"] >= 102 + 3 * room + 9
    assert limits["MaxNoOfUniqueHashIndexes"] >= 13
    assert limits["MaxNoOfAttributes"] >= 692 + 21 * room + 9


@pytest.mark.parametrize("deployments", [4, 20, 80, 81, 200, 1000])
def test_limits_are_large_enough_for_a_schema_in_each_database(deployments: int) -> None:
    given = {"lambdafs_namenode_deployments": str(deployments), "lambdafs_hopsfs_database": "other"}
    limits = schema_limits(Roles("settings", "ndb_mgmd", **given).value("ndb_mgmd_deployments"))
    assert limits["MaxNoOfTables"] >= 2 * (77 + 2 * deployments) + 9
    assert limits["MaxNoOfOrderedIndexes"] >= 2 * (102 + 3 * deployments) + 9
    assert limits["MaxNoOfAttributes"] >= 2 * (692 + 21 * deployments) + 9
    assert (limits == schema_limits(200)) == (deployments <= 80)
    assert Roles("settings", "ndb_mgmd", lambdafs_namenode_deployments=200).value("ndb_mgmd_deployments") == 200


def test_growing_to_200_deployments_changes_no_limit() -> None:
    assert schema_limits(20) == schema_limits(200) != schema_limits(201)


def test_more_deployments_than_ndb_holds_are_rejected() -> None:
    with pytest.raises(InvalidParameter, match="expected at most 20320"):
        schema_limits(5000)


@pytest.mark.parametrize(("memory_mb", "cpus"), [(2048, 1), (4096, 2), (16384, 4), (126_000, 16), (1_500_000, 96)])
def test_sized_parameters_are_allowed_and_fit(memory_mb: int, cpus: int) -> None:
    values, needed = data_node_parameters({}, memory_mb, cpus, 20)
    for name, value in values.items():
        assert as_text(name, value) == value
    assert needed <= free_memory(memory_mb)
    assert (number_of(values["DataMemory"]) or 0) > memory_mb * MIB // 4


def test_a_few_mebibytes_change_no_parameter() -> None:
    assert sized(126_000, 16, 20) == sized(126_900, 16, 20)
    assert data_node_parameters({}, 126_000, 16, 20)[0] == data_node_parameters({}, 126_900, 16, 20)[0]


def test_given_values_win_and_empty_ones_are_sized() -> None:
    values, _needed = data_node_parameters({"DataMemory": "8G", "RedoBuffer": "", "StringMemory": 30}, 126_000, 16, 20)
    assert values["DataMemory"] == "8G"
    assert values["RedoBuffer"] == "64M"
    assert values["StringMemory"] == "30"


def test_threads_follow_the_cpus() -> None:
    assert data_node_parameters({}, 16384, 8, 20)[0]["NumCPUs"] == "8"
    two = data_node_parameters({}, 16384, 2, 20)[0]
    assert (two["AutomaticThreadConfig"], two["MaxNoOfExecutionThreads"]) == ("0", "2")
    by_hand = data_node_parameters({"AutomaticThreadConfig": False}, 16384, 8, 20)[0]
    assert by_hand["MaxNoOfExecutionThreads"] == "8"
    assert "NumCPUs" not in by_hand


def test_transaction_memory_takes_the_place_of_index_operations() -> None:
    given = {"MaxNoOfConcurrentIndexOperations": 30000}
    assert "MaxNoOfConcurrentIndexOperations" in data_node_parameters(given, 16384, 4, 20)[0]
    values = data_node_parameters({**given, "TransactionMemory": "24M"}, 16384, 4, 20)[0]
    assert "MaxNoOfConcurrentIndexOperations" not in values


@pytest.mark.parametrize(
    ("given", "memory_mb", "message"),
    [
        ({"DataMemory": "12G"}, 8192, "expected at most the 7680 MiB available on its VM of 8192 MiB"),
        ({"SharedGlobalMemory": "900M"}, 1024, "use a larger VM, or set smaller buffers"),
        ({"NodeGroup": 1, "HostName": "x"}, 8192, "HostName, NodeGroup set, expected none of these"),
    ],
)
def test_a_configuration_that_does_not_fit_is_rejected(given: dict[str, Any], memory_mb: int, message: str) -> None:
    with pytest.raises(InvalidParameter, match=message):
        data_node_parameters(given, memory_mb, 2, 20)


def test_without_a_vm_nothing_is_sized() -> None:
    values, _needed = data_node_parameters({}, 0, 0, 20)
    assert set(values) == set(schema_limits(20))


def test_every_range_is_valid() -> None:
    assert [name for name, known in PARAMETERS.items() if known.low > known.high] == []
