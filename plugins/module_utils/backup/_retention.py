# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Orders a deployment's backups, detects those that have lost most rows, and selects the expired ones."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import takewhile

from ansible_collections.lambdafs.cluster.plugins.module_utils.backup._manifest import Backup
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup._store import TIMED_NAME

_DAY = 86400
# Format 1 was dated in local time, which is up to 14 hours ahead of UTC
_MISDATED = 14 * 3600
# A newly formatted file system has a few dozen rows, and their number fluctuates
_FEWEST_ROWS = 100
# How release 0.6.0 began the origin on all own machines
_NO_ACCOUNT = "//"


def in_order(backups: Iterable[Backup]) -> list[Backup]:
    """Sort oldest first. The time decides only among format 1 backups, which precede all others."""
    return sorted(backups, key=lambda backup: (backup.sequence, backup.time, backup.name))


def of_origin(backups: Sequence[Backup], origin: str) -> list[Backup]:
    """The backups of this origin. Those that record none count too, unless another deployment shares the store."""
    is_shared = any(one.origin not in ("", origin) for one in backups)
    return [one for one in backups if one.origin == origin or not is_shared]


def with_predecessors(backups: Sequence[Backup], origin: str) -> list[Backup]:
    """`of_origin`, and on own machines the earlier backups of 0.6.0, which may be this deployment's."""
    own = of_origin(backups, origin)
    if "/" in origin:
        return own
    earlier = takewhile(lambda one: one.origin != origin, in_order(backups))
    return [*(one for one in earlier if one.origin.startswith(_NO_ACCOUNT)), *own]


def rotated(backups: Iterable[Backup], cluster: str) -> list[Backup]:
    """The backups subject to retention, in order: complete, from this deployment, and with a timestamp name."""
    return in_order(
        one for one in backups if not one.problem and one.cluster == cluster and TIMED_NAME.fullmatch(one.name)
    )


def collapses(series: Sequence[Backup]) -> dict[str, Backup]:
    """For each backup with fewer than half the rows of the last normal one before it, that normal one."""
    found: dict[str, Backup] = {}
    normal = None
    for backup in series:
        if normal and normal.rows >= _FEWEST_ROWS and backup.rows * 2 < normal.rows and not backup.accepts_collapse:
            found[backup.name] = normal
        else:
            normal = backup
    return found


def suspects(backups: Sequence[Backup], cluster: str) -> dict[str, Backup]:
    """For each backup that may have been taken after a data loss, the earlier one that has the data.

    A deployment that replaces another may have a new origin, and the other's last backup may have a name of its own. So
    every backup before the first of an origin counts, and one without files is compared with all earlier ones.
    """
    complete = in_order(one for one in backups if not one.problem and one.cluster == cluster)
    found = _emptied(complete)
    for origin in sorted({one.origin for one in complete}):
        own = rotated((one for one in complete if one.origin == origin), cluster)
        earlier = complete[: complete.index(own[0])] if own else []
        collapsed = collapses([*(one for one in earlier if one.origin != origin), *own])
        found |= {one.name: collapsed[one.name] for one in own if one.name in collapsed}
    return found


def _emptied(backups: Sequence[Backup]) -> dict[str, Backup]:
    found: dict[str, Backup] = {}
    filled = None
    for backup in backups:
        if backup.has_files or backup.accepts_collapse:
            filled = backup if backup.has_files else None
        elif filled:
            found[backup.name] = filled
    return found


def dispensable(backups: Sequence[Backup], candidates: Iterable[Backup], newest: Backup) -> list[Backup]:
    """The candidates without which the newest backup is judged the same.

    That keeps the last backup with the data that the newest one lacks, and the one that has accepted that loss.
    """
    verdict = suspects(backups, newest.cluster).get(newest.name)
    found = []
    for candidate in candidates:
        rest = [one for one in backups if one.name != candidate.name]
        if suspects(rest, newest.cluster).get(newest.name) == verdict:
            backups = rest
            found.append(candidate)
    return found


def expired(series: Sequence[Backup], keep: int, keep_days: int, now: float) -> list[Backup]:
    """The backups to remove. The newest is always kept, and all are kept while it is a collapse.

    Args:
        series: what `rotated` returns.
        keep: how many to keep, not counting collapses; 0 keeps all.
        keep_days: how long to keep them; 0 for no limit.
        now: seconds since 1970.
    """
    collapsed = collapses(series)
    if not series or series[-1].name in collapsed:
        return []
    normal = [index for index, backup in enumerate(series) if backup.name not in collapsed]
    first_kept = normal[-keep] if 0 < keep <= len(normal) else 0

    def is_too_old(backup: Backup) -> bool:
        return keep_days > 0 and backup.time + (_MISDATED if backup.format == 1 else 0) < now - keep_days * _DAY

    return [backup for index, backup in enumerate(series[:-1]) if index < first_kept or is_too_old(backup)]
