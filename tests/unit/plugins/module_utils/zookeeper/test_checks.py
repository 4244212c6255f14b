"""The reasons not to install or start a ZooKeeper server."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.checks import (
    host_problems,
    settings_problems,
    zookeeper_ensemble_problems,
    zookeeper_join_problems,
    zookeeper_replacement_problems,
)

from tests.unit.problems import assert_names

SETTINGS = {
    "method": "archive",
    "archive": "apache-zookeeper-3.9.3-bin.tar.gz",
    "checksum": "a" * 128,
    "extra_settings": {"serverCnxnFactory": "x", "clientPortAddress": "y"},
    "fixed_settings": {"reconfigEnabled": True},
    "four_letter_words": ["conf", "mntr", "srvr", "ruok"],
}
SERVER = {
    "apt": True,
    "version": "3.10.0",
    "method": "preinstalled",
    "home": "/opt/zk",
    "installed": True,
    "memory_mb": 2000,
    "data": {"logs_alone": False, "blank": True},
    "configuration": {"members": []},
    "foreign_pids": [],
    "foreign_unit": "",
}
HOST = {
    "missing_packages": ["java"],
    "preinstalled_home": "/opt/zk",
    "heap_mb": 0,
    "jvm_options": [],
    "log_dir": "/log",
    "stop_foreign_server": False,
}
RESERVED = ("server.4", "weight.1", "group.1", "clientPort", "dynamicConfigFile", "reconfigEnabled")
WITH_DATA = {"data": {"logs_alone": True, "blank": False}}


@pytest.mark.parametrize(
    ("given", "names"),
    [
        ({}, []),
        ({"method": "package", "archive": "", "checksum": ""}, []),
        ({"archive": "source.tar.gz", "checksum": 12}, ["source.tar.gz", "'12'"]),
        ({"extra_settings": dict.fromkeys(RESERVED)}, [", ".join(RESERVED)]),
        ({"four_letter_words": ["mntr"]}, ["conf, srvr"]),
    ],
)
def test_settings(given, names):
    assert_names(settings_problems(SETTINGS | given), *names)


@pytest.mark.parametrize(
    ("server", "given", "names"),
    [
        ({}, {}, []),
        ({"foreign_unit": "/etc/init.d/zookeeper"}, {}, ["/etc/init.d/zookeeper"]),
        ({"foreign_unit": "/etc/init.d/zookeeper"}, {"stop_foreign_server": True}, []),
        ({"apt": False}, {"heap_mb": 2000}, ["java", "zookeeper_heap_mb"]),
        ({"version": "3.4.13-6ubuntu4", "installed": False}, {}, ["3.4.13"]),
        ({"version": "", "installed": False}, {}, ["/opt/zk/lib"]),
        ({"version": "", "installed": False, "method": "package"}, {}, []),
        (WITH_DATA, {}, ["/log"]),
        (WITH_DATA | {"configuration": {"members": ["server.0=a"]}}, {}, ["/log/version-2"]),
        (WITH_DATA, {"jvm_options": ["-Dzookeeper.snapshot.trust.empty=true"]}, []),
        ({"foreign_pids": [7, 8]}, {}, ["7, 8"]),
        ({"foreign_pids": [7]}, {"stop_foreign_server": True}, []),
    ],
)
def test_host(server, given, names):
    assert_names(host_problems(SERVER | server, HOST | given), *names)


@pytest.mark.parametrize(
    ("quorum", "server", "given", "names"),
    [
        (False, WITH_DATA, {}, []),
        (False, {}, {"absent": ["zk-2"], "mixed_data": True}, ["zk-2", "zookeeper_hosts"]),
        (True, {}, {"absent": ["zk-2"], "mixed_data": True}, []),
        (True, WITH_DATA, {}, ["/data/version-2"]),
        (True, WITH_DATA, {"id": 1}, []),
        (True, WITH_DATA | {"configuration": {"members": ["server.1"]}}, {}, []),
    ],
)
def test_new_server(quorum, server, given, names):
    new = {"id": 2, "data_dir": "/data", "log_dir": "/log", "absent": [], "mixed_data": False}
    assert_names(zookeeper_join_problems(SERVER | server, {"quorum": quorum, "member_ids": [1]}, new | given), *names)


def test_ensemble():
    live = {"member_ids": [1, 2]}
    assert_names(zookeeper_ensemble_problems(live, [1, 2], {"created": []}))
    assert_names(zookeeper_ensemble_problems(live, [1, 2, 3], {"created": ["/a"], "wanted": 5}), "1, 2, 3", "/a")


@pytest.mark.parametrize(
    ("members", "is_rejected"),
    [
        (["", "", ""], False),
        (["0", "", ""], False),
        (["012", "012", ""], False),
        (["012", "", ""], True),
        (["01234", "01234", "01234", "", ""], False),
        (["01234", "01234", "", "", ""], True),
        (["0", "01234", "", "", ""], False),  # the second was removed, and joins again
    ],
)
@pytest.mark.parametrize("kept", ["", "01234"], ids=["new hosts", "only the data is lost"])
def test_only_a_minority_of_the_members_may_have_lost_its_data(members, is_rejected, kept):
    def plan(server_id, ids):
        server = {"data": {"blank": not ids}, "configuration": {"member_ids": list(map(int, ids or kept))}}
        return {"id": server_id, "server": server, "directories": ["/conf", "/data", "/logs"]}

    hosts = {f"zk-{number}": {"plan": plan(number, ids)} for number, ids in enumerate(members)}
    problems = list(zookeeper_replacement_problems(hosts))
    assert ["/data/version-2 and /logs/version-2" in one for one in problems] == [True] * is_rejected
