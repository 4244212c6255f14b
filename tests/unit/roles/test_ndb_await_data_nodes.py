"""The script that delays a management server's stop distinguishes a full shutdown from that of its own VM."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from types import ModuleType

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import management as ndb_management

from tests.repository import load_program

BOTH = {3: "started", 4: "started"}


@pytest.fixture
def program(monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    """The script, which on a VM imports its library from its own directory."""
    monkeypatch.setitem(sys.modules, "ndb_management", ndb_management)
    return load_program("roles/ndb_mgmd/files/ndb_await_data_nodes.py")


@pytest.mark.parametrize(
    ("seen", "said", "looks"),
    [
        ([{}], "no data node takes part in the cluster any more", 1),
        ([BOTH, BOTH, {3: "shutting_down", 4: "started"}, {4: "started"}, {}], "no data node takes part", 5),
        # A checkpoint is slow
        ([BOTH, *[{3: "shutting_down", 4: "shutting_down"}] * 8, {}], "no data node takes part", 10),
        ([BOTH] * 9, "data nodes 3, 4 go on", 4),
        # Of two groups' nodes one stops with this VM
        ([BOTH, BOTH, {4: "started"}, *[{4: "started"}] * 9], "data nodes 4 go on", 6),
        ([BOTH, *[{3: "shutting_down"}] * 30], "data nodes 3 have not stopped within 200 s", 21),
        ([None] * 9, "the management server does not answer", 4),
        ([BOTH, None, BOTH, {}], "no data node takes part", 4),
    ],
)
def test_it_waits_for_data_nodes_that_stop(
    program: ModuleType,
    monkeypatch: pytest.MonkeyPatch,
    seen: Sequence[Mapping[int, str] | None],
    said: str,
    looks: int,
) -> None:
    """Ten seconds pass between two polls."""
    told = iter(seen)
    clock = iter(range(0, 1000, 10))
    count = 0

    def poll() -> Mapping[int, str] | None:
        nonlocal count
        count += 1
        return next(told)

    monkeypatch.setattr(program, "monotonic", lambda: next(clock))
    monkeypatch.setattr(program, "_BETWEEN_LOOKS", 0)
    assert program.wait(poll, 30, 200).startswith(said)
    assert count == looks


def test_it_does_not_wait_without_a_management_server(program: ModuleType) -> None:
    assert program.committing(ndb_management.Address("127.0.0.1", 1)) == {}
