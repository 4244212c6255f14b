# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Orders a deployment's backups, detects those that have lost most rows, and selects the expired ones."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import takewhile

from .earlier_formats import is_anonymous, latest_start
from .manifest import Backup
from .store import TIMED_NAME

DEFAULT_KEEP = 7
_DAY = 86400
# A loss of rows is ignored below this count: a new file system has a few dozen rows, and their number fluctuates
_FEWEST_ROWS = 100


def position(backup: Backup) -> tuple[int, int, bool, str]:
    """The sort key of a backup. The time decides only among format 1 backups, which precede all others.

    A backup follows its copies under other names, so that it counts as the last one with its data.
    """
    return backup.sequence, backup.time, bool(TIMED_NAME.fullmatch(backup.name)), backup.name


def in_order(backups: Iterable[Backup]) -> list[Backup]:
    """Sort oldest first."""
    return sorted(backups, key=position)


def complete(backups: Iterable[Backup], cluster: str) -> list[Backup]:
    """Return the backups of this cluster that have no known problem, oldest first."""
    return in_order(one for one in backups if not one.problem and one.cluster == cluster)


def of_origin(backups: Sequence[Backup], origin: str) -> list[Backup]:
    """Return the backups of this origin. Backups without an origin are included unless the store has other origins."""
    is_shared = any(one.origin not in ("", origin) for one in backups)
    return [one for one in backups if one.origin == origin or not is_shared]


def with_predecessors(backups: Sequence[Backup], origin: str) -> list[Backup]:
    """Return the backups of this origin, preceded on own machines by those that release 0.6.0 wrote before them.

    The origin of a backup of 0.6.0 does not identify a deployment on own machines, so the backup may be this one's.
    """
    own = of_origin(backups, origin)
    if "/" in origin:
        return own
    earlier = takewhile(lambda one: one.origin != origin, in_order(backups))
    return [*(one for one in earlier if is_anonymous(one.origin)), *own]


def rotated(backups: Iterable[Backup], cluster: str) -> list[Backup]:
    """Return the backups that retention applies to, oldest first: complete, of this cluster, with a timestamp name."""
    return [one for one in complete(backups, cluster) if TIMED_NAME.fullmatch(one.name)]


def collapses(series: Sequence[Backup]) -> dict[str, Backup]:
    """Map the name of each collapsed backup to the last normal backup before it.

    A backup is collapsed if it has fewer than half the rows of that normal one, unless its operator accepted the loss.
    """
    found: dict[str, Backup] = {}
    normal = None
    for backup in series:
        if normal and normal.rows >= _FEWEST_ROWS and backup.rows * 2 < normal.rows and not backup.accepts_collapse:
            found[backup.name] = normal
        else:
            normal = backup
    return found


def suspects(backups: Sequence[Backup], cluster: str) -> dict[str, Backup]:
    """Map the name of each backup that may have been taken after a data loss to the earlier backup with the data.

    The backups of an origin are also compared with those of other origins before them, including named backups,
    because a deployment that replaces another may have a new origin. A backup of an empty file system is compared
    with all earlier backups.
    """
    usable = complete(backups, cluster)
    found = _emptied(usable)
    for origin in sorted({one.origin for one in usable}):
        own = rotated((one for one in usable if one.origin == origin), cluster)
        earlier = usable[: usable.index(own[0])] if own else []
        collapsed = collapses([*(one for one in earlier if one.origin != origin), *own])
        found |= {one.name: collapsed[one.name] for one in own if one.name in collapsed}
    return found


def _emptied(backups: Sequence[Backup]) -> dict[str, Backup]:
    """Map each backup of an empty file system to the last backup with files, unless the loss was accepted."""
    found: dict[str, Backup] = {}
    filled = None
    for backup in backups:
        if backup.has_files or backup.accepts_collapse:
            filled = backup if backup.has_files else None
        elif filled:
            found[backup.name] = filled
    return found


def dispensable(backups: Sequence[Backup], candidates: Iterable[Backup], newest: Backup) -> list[Backup]:
    """Return the candidates that can be deleted without changing whether the newest backup is suspect.

    Retention thus keeps the last backup with the data that the newest one lacks, and a backup that accepts that loss.
    """
    verdict = suspects(backups, newest.cluster).get(newest.name)
    found: list[Backup] = []
    # Few candidates are needed, so they are tried together, and a group is halved only if it contains such a one
    groups = [list(candidates)]
    while groups:
        group = groups.pop()
        names = {one.name for one in group}
        rest = [one for one in backups if one.name not in names]
        if suspects(rest, newest.cluster).get(newest.name) == verdict:
            backups = rest
            found += group
        elif middle := len(group) // 2:
            groups += [group[middle:], group[:middle]]
    return found


def expired(series: Sequence[Backup], keep: int, keep_days: int, now: float) -> list[Backup]:
    """Return the backups that retention removes. The newest is always kept, and all are kept while it is collapsed.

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
        return keep_days > 0 and latest_start(backup.format, backup.time) < now - keep_days * _DAY

    return [backup for index, backup in enumerate(series[:-1]) if index < first_kept or is_too_old(backup)]


def last_keep(backups: Sequence[Backup], cluster: str, origin: str) -> int | None:
    """Return the last value of backup_keep that a run of this deployment has set, if a backup records one."""
    own = in_order(one for one in of_origin(backups, origin) if one.cluster == cluster and one.keep is not None)
    return own[-1].keep if own else None


def expired_by_default(series: Sequence[Backup], last: int | None, keep_days: int, now: float) -> list[Backup]:
    """Like `expired`, for a run that omits backup_keep. `last` is what `last_keep` returns.

    A value below the default may have been meant for one run, so it is not applied. If no value is known, the backups
    of earlier releases do not expire by count, and at least as many new ones are kept.
    """
    unknown = [one for one in series if not one.records_keep] if last is None else []
    keep = 0 if last == 0 else max(DEFAULT_KEEP, last or len(unknown))
    too_old = expired(series, 0, keep_days, now)
    return [one for one in expired(series, keep, keep_days, now) if one not in unknown or one in too_old]


def unknown_keep_warnings(backups: Sequence[Backup], cluster: str, origin: str) -> list[str]:
    """Return a warning if backups of earlier releases stay only because no run has set backup_keep."""
    series = rotated(of_origin(backups, origin), cluster)
    if last_keep(backups, cluster, origin) is not None or all(one.records_keep for one in series[:-DEFAULT_KEEP]):
        return []
    return [
        "Backups of 0.10.0 or earlier are kept, because they do not record their retention: to let them expire, run"
        f" backup.yml once with -e backup_keep={DEFAULT_KEEP}, or the number of backups that you want to keep"
    ]
