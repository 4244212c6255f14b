"""The ExecStop of a data node: how it reacts to the management servers' responses."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator, Sequence
from time import time
from types import ModuleType
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import management as ndb_management

from tests.repository import load_program

MANAGER = ndb_management.Address("10.0.6.227")


@pytest.fixture
def stopper(monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    """The script, which on a VM imports its library from its own directory."""
    monkeypatch.setitem(sys.modules, "ndb_management", ndb_management)
    load_program("roles/ndb_datanode/files/ndb_connections.py")
    return load_program("roles/ndb_datanode/files/ndb_stop_node.py")


class Process:
    """Exits once the node's stop was requested."""

    def __init__(self) -> None:
        self.asked = 0

    def ends_within(self, _seconds: float) -> bool:
        return self.asked > 0

    def checkpoint_time(self, _node_id: int) -> float:
        return 0


def stop(
    stopper: ModuleType, monkeypatch: pytest.MonkeyPatch, states: Sequence[str], seconds: Sequence[float]
) -> tuple[str, int]:
    """Stop node 3, with a sequence of reported states ("" if no management server responds); `seconds` is the clock."""
    process = Process()
    told: Iterator[str] = iter(states)
    clock = iter(seconds)

    def own_node(_addresses: Any, node_id: int) -> tuple[ndb_management.Address, ndb_management.Node] | None:
        state = next(told)
        return (MANAGER, ndb_management.Node(node_id, "datanode", state)) if state else None

    def ask(_address: Any, _node_id: int, _seconds: float) -> None:
        process.asked += 1

    monkeypatch.setattr(stopper, "own_node", own_node)
    monkeypatch.setattr(stopper, "ask", ask)
    monkeypatch.setattr(stopper, "monotonic", lambda: next(clock))
    monkeypatch.setattr(stopper, "leave", lambda *_arguments: "left")
    return stopper.stop(process, stopper.Connections(os.getpid(), "", [], 0), [MANAGER], 3, 15, 300), process.asked


def test_a_node_without_contact_is_queried_again(stopper: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    found = stop(stopper, monkeypatch, ["no_contact", "", "unknown", "started"], [0, 0, 1, 2, 3, 4, 5, 6, 7])
    assert found == ("node 3 has stopped", 1)


def test_waiting_for_a_node_without_contact_times_out(stopper: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    found = stop(stopper, monkeypatch, ["no_contact", "no_contact"], [0, 0, 1, 1, 16, 16, 16])
    assert found == ("no management server has contact with node 3 within 15 s; left", 0)


def test_waiting_for_a_management_server_times_out(stopper: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    found = stop(stopper, monkeypatch, [""], [0, 0, 16, 16, 16])
    assert found == ("no management server answers within 15 s; left", 0)


@pytest.mark.parametrize(("seconds", "unread", "outcome"), [(60, 1, "are durable"), (0, 9, "have not completed")])
def test_without_a_management_server_the_checkpoints_are_awaited(
    stopper: ModuleType, monkeypatch: pytest.MonkeyPatch, seconds: float, unread: int, outcome: str
) -> None:
    process, now = Process(), time()
    written = (now + later for later in (0, 0, 2, 2, 2, 4, 6, 8, 10, 12))
    monkeypatch.setattr(process, "checkpoint_time", lambda _node_id: next(written))
    assert outcome in stopper.await_durability(process, 3, seconds)
    assert len(list(written)) == unread


def test_a_starting_node_is_left_to_systemd(stopper: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    text, asked = stop(stopper, monkeypatch, ["starting"], [0, 0, 1])
    assert (text, asked) == ("node 3 is starting and holds nothing that a signal could lose", 0)
