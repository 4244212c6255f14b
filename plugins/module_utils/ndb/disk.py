# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Estimates the disk space of a data node from its parameters."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from .parameters import GIB, MIB, number_of

# NDB's own defaults, for parameters that are not given
_DEFAULTS = {
    "DataMemory": 98 * MIB,
    "RecoveryWork": 60,
    "NoOfFragmentLogParts": 4,
    "NoOfFragmentLogFiles": 16,
    "FragmentLogFileSize": 16 * MIB,
}
# Undo log and data file of the Disk Data tables, traces, and file system overhead
_REST = GIB


@dataclass(frozen=True)
class Disk:
    """Bytes of a data node's checkpoints, which contain all rows and recent changes, its redo log, and a backup."""

    checkpoints: int
    redo_log: int
    backup: int = 0

    @property
    def needed(self) -> int:
        """The required volume size in bytes."""
        return self.checkpoints + self.redo_log + self.backup + _REST


def in_gib(size: int) -> int:
    """Bytes in whole GiB, rounded up."""
    return -(-size // GIB)


def disk_of(parameters: Mapping[str, str], replicas: int = 0) -> Disk:
    """The disk space for a data node with these parameters; with `replicas`, also for its share of a backup."""
    values = {**_DEFAULTS, **{name: number_of(parameters[name]) or 0 for name in _DEFAULTS if name in parameters}}
    return Disk(
        checkpoints=values["DataMemory"] * (100 + values["RecoveryWork"]) // 100,
        redo_log=values["NoOfFragmentLogParts"] * values["NoOfFragmentLogFiles"] * values["FragmentLogFileSize"],
        backup=values["DataMemory"] // replicas if replicas else 0,
    )
