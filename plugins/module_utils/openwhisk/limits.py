# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Computes how many NameNodes each deployment may have."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass


@dataclass(frozen=True)
class Load:
    """The deployments that clients use.

    Attributes:
        reading: the number of deployments that serve reads and mkdirs.
        writing: the number of write-only ones, which serve creates, renames and deletes.
        is_mixed: whether both kinds can be busy at once. If not, each kind may use the other's capacity.
    """

    reading: int
    writing: int
    is_mixed: bool = True

    def namenodes(self, limit: int, write_limit: int) -> int:
        """The most NameNodes that can be busy at once with these limits."""
        kinds = (self.reading * limit, self.writing * write_limit)
        return sum(kinds) if self.is_mixed else max(kinds)


def shared_limits(load: Load, room: int, limit: int, write_limit: int) -> tuple[int, int]:
    """Return the limits of a reading and of a write-only deployment. A limit of 0 becomes a share of the capacity."""

    def share(free: int, deployments: int) -> int:
        return max(free // max(deployments, 1), 1)

    write_limit = write_limit or limit
    if not load.is_mixed:
        limit = limit or share(room - load.writing, load.reading)
        return limit, write_limit or share(room - load.reading, load.writing)
    if write_limit:
        return limit or share(room - load.writing * write_limit, load.reading), write_limit
    limit = share(room, load.reading + load.writing)
    return limit, share(room - load.reading * limit, load.writing)


def limits_problem(load: Load, room: int, limit: int, write_limit: int) -> str:
    """Why the limits do not fit, or an empty string. Limits of 1 always pass, because they cannot be lowered."""
    needed = load.namenodes(limit, write_limit)
    if needed <= max(room, load.namenodes(1, 1)):
        return ""
    return (
        f"{load.reading} reading deployments with up to {limit} NameNodes each and {load.writing} write-only ones with "
        f"up to {write_limit} need room for {needed}, expected at most the {room} that the invoker nodes, their pool "
        "and NDB's API slots hold; lower eks_openwhisk_namenode_limit or eks_openwhisk_namenode_write_limit, set both "
        "to 0, or add invoker nodes"
    )


def limit_changes(live: Mapping[str, int], wanted: Mapping[str, int]) -> str:
    """Describe how the limits of a release change, or return an empty string. Both arguments are by action."""
    changes = Counter((live.get(action), limit) for action, limit in wanted.items() if live.get(action) != limit)
    if not any(before for before, _after in changes):
        return ""
    parts = [
        f"{count} {f'from {before} to' if before else 'new ones get'} {after}"
        for (before, after), count in changes.items()
    ]
    line = f"The limit on NameNodes changes for some of the {len(wanted)} deployments: {', '.join(parts)}"
    if any(before and after == 1 for before, after in changes):
        line += (
            ". With a limit of 1, a deployment cannot scale out: unless that is intended, add invoker nodes, or use"
            " fewer deployments or smaller NameNodes"
        )
    return line
