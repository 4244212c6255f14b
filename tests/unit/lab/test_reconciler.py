"""How often a cluster is looked after."""

from __future__ import annotations

import threading

from lab.kubernetes import reconciler
from lab.kubernetes.reconciler import Reconciler

PATIENCE = 20.0


class Counted:
    """A part that counts its rounds, and the cluster's revision, which somebody changes after so many questions."""

    def __init__(self, changes_at: int) -> None:
        self.questions = 0
        self.asked_at: list[int] = []
        self.is_seen_twice = threading.Event()
        self._changes_at = changes_at

    def revision(self) -> str:
        self.questions += 1
        return "new" if self.questions >= self._changes_at else "old"

    def round(self) -> None:
        self.asked_at.append(self.questions)
        if len(self.asked_at) == 2:
            self.is_seen_twice.set()


def second_look(changes_at: int) -> int:
    """How often the revision was requested for before the second look."""
    counted = Counted(changes_at)
    thread = Reconciler("one", [counted], counted.revision, lambda *_: None)
    thread.start()
    try:
        assert counted.is_seen_twice.wait(PATIENCE)
    finally:
        thread.stop()
    return counted.asked_at[1]


def test_a_change_is_seen_at_once(monkeypatch) -> None:
    monkeypatch.setattr(reconciler, "ROUND_SECONDS", 0.01)
    assert second_look(changes_at=2) == 3


def test_a_quiet_cluster_is_looked_at_less_often(monkeypatch) -> None:
    monkeypatch.setattr(reconciler, "ROUND_SECONDS", 0.01)
    assert second_look(changes_at=100) == 2 + reconciler.QUIET_PAUSES
