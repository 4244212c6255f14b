"""The states of the invokers: a number of healthy ones, or what a file in the state directory says."""

from __future__ import annotations

import json
from pathlib import Path

from lab.openwhisk.release import ReleaseState


class Invokers:
    """States by the invoker's name. `invokers.json` in the state directory replaces them while the server runs.

    Args:
        cluster: directory of the cluster whose invoker pods are reported instead of `number` healthy ones.
    """

    def __init__(self, directory: Path, number: int, cluster: Path | None = None) -> None:
        self._file = directory / "invokers.json"
        self._number = number
        self._cluster = cluster

    def states(self) -> dict[str, str]:
        """For each invoker `up`, `unhealthy`, `unresponsive` or `down`."""
        try:
            return dict(json.loads(self._file.read_text(encoding="utf-8")))
        except FileNotFoundError:
            if self._cluster is None:
                return {f"invoker{index}/{index}": "up" for index in range(self._number)}
        return {
            f"invoker{index}/{invoker.name}": "up" if invoker.is_healthy else "unhealthy"
            for index, invoker in enumerate(ReleaseState.load(self._cluster).invokers)
        }

    def healthy(self) -> int:
        """How many are up."""
        return list(self.states().values()).count("up")
