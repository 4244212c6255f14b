"""What differs on NDB 8.0, and in clusters of earlier releases."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_apply import parameters_of, read_both
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_earlier import Live
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_file import changes, parse
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.early_versions import (
    accepted_parameters,
    with_restarts_of,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import NAMES
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.format_default import ADD_DEFAULT

NODE = "[ndbd(DB)]\nNodeId=3\n"


@pytest.mark.parametrize(("setting", "restarts"), [("", []), ("EncryptedFileSystem=1", ["initial"])])
def test_a_parameter_of_the_new_version_is_a_change_only_if_it_is_set(tmp_path, setting, restarts):
    new_binary = SimpleNamespace(
        params={"program": "/bin/sh", "data_dir": tmp_path},
        tmpdir=tmp_path,
        run_command=lambda _command: (1, f"{NODE}EncryptedFileSystem=0\n{setting}", ""),
    )
    found = read_both(new_binary, Live(parse(NODE)), NODE, NODE + setting)
    assert [change.restart for change in changes(found.before, found.after, NAMES)] == restarts


@pytest.mark.parametrize(
    ("versions", "is_early"),
    [(["8.0.26"], True), (["8.0.27", "8.4.3"], True), (["8.0.30"], False), (["8.0", ""], False)],
)
def test_parameters_and_restarts_follow_the_oldest_version(versions, is_early):
    limits, memory = (
        {"MaxNoOfConcurrentScans": "500", "MaxNoOfConcurrentTransactions": "99"},
        {"TransactionMemory": "1G"},
    )
    assert accepted_parameters(limits, versions) == limits
    assert accepted_parameters(limits | memory, versions) == (memory if is_early else limits | memory)
    (change,) = with_restarts_of(versions, changes(parse(NODE), parse(f"{NODE}CompressedLCP=1"), NAMES))
    assert change.restart == ("initial" if is_early else "node")


def test_the_default_is_added_by_a_copy_so_that_it_reaches_ndb():
    assert ADD_DEFAULT.endswith("ALGORITHM=COPY")


def test_a_cluster_keeps_the_data_memory_of_an_earlier_release_until_its_vms_change():
    values = {"memory_mb": 2048, "cpus": 2, "deployments": 20, "confirm_restart": "node"}
    values["parameters"] = {"NoOfFragmentLogParts": 8}

    def cluster(parameters):
        return parse(NODE + "".join(f"{name}={value}\n" for name, value in parameters.items()))

    new, needed, _warnings = parameters_of(values, {})
    assert parameters_of(values, cluster(new)) == (new, needed, [])
    earlier = new | {"DataMemory": "856M"}
    kept, _needed, (warning,) = parameters_of(values, cluster(earlier))
    assert kept == earlier != new and "ndb_mgmd_data_memory" in warning
    assert parameters_of(values | {"memory_mb": 4096}, cluster(earlier))[0]["DataMemory"] != "856M"
