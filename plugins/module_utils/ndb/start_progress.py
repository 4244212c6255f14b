# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Follows the start phases of data nodes, so that a wait lasts as long as they advance, and finds why one exits."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

# In earlier phases a node waits for the others, in later ones it reads its data
_FIRST_READING_PHASE = 2
_STARTED = 1000
# Less than half of what a gp3 volume delivers by default
_MIB_PER_SECOND = 50
_EXITED = "Main process exited, "
_MESSAGES = 4


class StartProgress:
    """The highest phase that each node has reached. A node that crashes and starts again does not advance.

    Args:
        timeout: seconds that may pass without an advance.
        data_mib: the most data that a node may have. Reading it takes one phase, which gets that much more time.
        now: the time in seconds.
    """

    def __init__(self, timeout: float, data_mib: int, now: float) -> None:
        self._timeout, self._reading = timeout, data_mib / _MIB_PER_SECOND
        self._phases: dict[int, int] = {}
        self._advanced = now
        self.limit = timeout

    def update(self, nodes: Iterable[Mapping[str, Any]], now: float) -> list[str]:
        """Update from the nodes that ndb_cluster_info returns; returns a message for each advance."""
        phrases, is_reading = [], False
        for node in nodes:
            if node["kind"] != "datanode" or node["state"] not in ("starting", "started"):
                continue
            phase = _STARTED if node["state"] == "started" else node["start_phase"] or 0
            is_reading |= _FIRST_READING_PHASE <= phase < _STARTED
            if phase > self._phases.get(node["id"], -1):
                if phase != _STARTED:
                    phrases.append(f"data node {node['id']} is in start phase {phase}")
                self._phases[node["id"]], self._advanced = phase, now
        self.limit = self._timeout + (self._reading if is_reading else 0)
        return phrases

    def is_stalled(self, now: float) -> bool:
        """Whether no node has advanced for longer than `limit`."""
        return now - self._advanced >= self.limit


def last_error(journal: str) -> str:
    """A data node's last messages before its last exit, and its exit status, from the journal of its unit."""
    before, exited, after = journal.rpartition(_EXITED)
    lines = (before.rpartition(_EXITED)[2] if exited else after).splitlines()
    messages = [line.partition(" -- ")[2].strip() for line in lines if "Error handler" not in line]
    status = after.splitlines()[:1] if exited else []
    return "; ".join([*list(filter(None, messages))[-_MESSAGES:], *status]) or "nothing"
