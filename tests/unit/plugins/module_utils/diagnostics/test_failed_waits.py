"""Which hosts and which lines explain a failed wait."""

import random

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.journal import quote_journal
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.suspects import (
    ndb_suspects,
    zookeeper_suspects,
)

START = "100.0 systemd[1]: Starting zookeeper.service - ZooKeeper server 1..."
CRASH = [
    START,
    "101.0 java[7]: [main] WARN Unable to load jetty",
    "101.0 java[7]: java.util.ServiceConfigurationError: org.eclipse.jetty",
    "101.0 java[7]: [main] INFO Reading snapshot",
    "101.0 java[7]: java.io.IOException: The current epoch, 0, is older than the last zxid, 4294967321",
    "101.0 java[7]:         at org.apache.zookeeper.server.quorum.QuorumPeer.loadDataBase(QuorumPeer.java:1)",
    "102.0 systemd[1]: zookeeper.service: Main process exited, code=exited, status=1/FAILURE",
]
NODES = [{"id": id_, "kind": "mgmd" if id_ > 2 else "datanode", "name": f"vm{id_}"} for id_ in (1, 2, 3)]


def quoted(*lines, now=110):
    return quote_journal("zookeeper", "\n".join(lines), now)


def test_a_restart_loop_is_explained_by_its_last_crash():
    found = quoted(*CRASH, *CRASH, START, "104.0 java[8]: INFO booting")
    assert [found.count(word) for word in ("epoch", "status=1", "INFO", "QuorumPeer", "jetty")] == [1, 1, 0, 0, 0]


def test_a_silent_crash_is_not_explained_by_an_earlier_one():
    assert "epoch" not in quoted(*CRASH, START, CRASH[-1], START)


def test_an_old_crash_is_not_blamed():
    assert quoted(*CRASH, START, "104.0 java[8]: INFO LOOKING", now=1000).endswith("reports: INFO LOOKING")


def test_the_errors_of_a_stopped_service_are_not_blamed():
    assert quoted(*CRASH[:-1], "105.0 systemd[1]: Stopped it.").endswith("reports: Stopped it.")


def test_any_journal_gives_one_short_line_without_the_password():
    rng = random.Random(1)  # noqa: S311
    lines = [
        *CRASH,
        "",
        "-- Boot 1 --",
        "ERROR password=hunter2",
        *(f"ERROR {letter * 500}" for letter in "abcdefghij"),
    ]
    for count in range(60):
        found = quoted(*rng.choices(lines, k=count))
        assert len(found) < 2000 and "\n" not in found and "hunter2" not in found


@pytest.mark.parametrize(
    ("states", "hosts"),
    [(["starting", "down"], ["vm2"]), (["starting", "started"], ["vm1"]), (["started"] * 2, ["vm3"]), ([], ["vm3"])],
)
def test_a_failed_wait_for_ndb_always_has_a_suspect(states, hosts):
    live = [{"id": id_, "state": state, "connected": state != "down"} for id_, state in enumerate(states, 1)]
    assert [one["host"] for one in ndb_suspects({"msg": "", "nodes": live}, NODES, [])] == hosts
    assert ndb_suspects({"nodes": live}, NODES, []) == []


def test_a_failed_wait_for_zookeeper_always_has_a_suspect():
    servers = [{"name": state, "state": state} for state in ("leader", "electing", "unreachable")]
    assert zookeeper_suspects({"msg": "", "servers": servers}, "own") == ["unreachable", "electing"]
    assert zookeeper_suspects({"msg": "MODULE FAILURE"}, "own") == ["own"]
    assert zookeeper_suspects({"servers": servers}, "own") == []
