# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists the backups in a store, selects one to restore, and distributes its parts among the data nodes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..settings.duration import format_duration
from .manifest import Backup, load, shorten
from .retention import collapses, complete, in_order, position, rotated, suspects, with_predecessors
from .store import TIMED_NAME, BackupError, Store, timed_name


def read_catalog(store: Store) -> list[Backup]:
    """All backups, including damaged ones, oldest first."""
    return in_order(load(store, name, sizes) for name, sizes in store.list().items())


def describe(backups: Sequence[Backup], cluster: str) -> list[str]:
    """One line for each backup."""
    collapsed = suspects(backups, cluster)
    for origin in sorted({backup.origin for backup in backups}):
        collapsed |= collapses(rotated(with_predecessors(backups, origin), cluster))

    def line(backup: Backup) -> str:
        if backup.problem:
            return f"{backup.name}: {'DAMAGED' if backup.is_accessible else 'UNREADABLE'}: {backup.problem}"
        notes = [f"belongs to {backup.cluster}"] if backup.cluster != cluster else []
        if backup.name in collapsed:
            notes.append(f"COLLAPSE: {collapsed[backup.name].name} has {collapsed[backup.name].rows} rows")
        return "; ".join([f"{backup.name}: {backup.summary}", *notes])

    return [line(backup) for backup in backups]


def newest(backups: Sequence[Backup], cluster: str, origin: str = "") -> Backup | None:
    """Return the backup of this cluster that was taken last, whatever its name.

    It may be damaged, because skipping such a backup would silently restore older data. A damaged backup is skipped
    only if it is known to be of another origin, or if neither its manifest nor its name says when it was taken.
    """
    last = next(reversed(complete(backups, cluster)), None)
    for backup in reversed(backups):
        is_own = backup.cluster in ("", cluster) and (not origin or backup.origin in ("", origin))
        if not (backup.problem and is_own and (backup.cluster or TIMED_NAME.fullmatch(backup.name))):
            continue
        if not last or (position(backup) > position(last) if backup.cluster else backup.name > _timed_name(last)):
            return backup
    return last


def _timed_name(backup: Backup) -> str:
    return backup.name if TIMED_NAME.fullmatch(backup.name) else timed_name(backup.time)


def describe_newest(backups: Sequence[Backup], cluster: str, url: str, origin: str, now: float) -> str:
    """One line with the age of the deployment's newest complete backup. `now` is in seconds since 1970."""
    own = complete(with_predecessors(backups, origin), cluster)
    last = newest([*own, *(one for one in backups if one.problem)], cluster, origin)
    damage = f"The newest backup cannot be restored: {_damage(last, url)}. " if last and last.problem else ""
    if not own:
        return f"{damage}This deployment has no complete backup in {url}"
    age = format_duration(60 * max(1, round((now - own[-1].time) / 60)))
    subject = f"{damage}The last complete one" if damage else "The newest backup"
    return f"{subject} is {age} old: {url}/{own[-1].name} ({own[-1].summary})"


def _damage(backup: Backup, url: str) -> str:
    return f"{url}/{backup.name} {'is damaged' if backup.is_accessible else 'cannot be read'} ({backup.problem})"


def damage_warnings(backups: Sequence[Backup], url: str) -> list[str]:
    """A warning that names the damaged backups, and one for the files that were added to backups, if there are any."""
    names = sorted((backup.name for backup in backups if backup.problem), reverse=True)
    warning = (
        f"{url} has damaged or unreadable backups ({shorten(names)}), expected none. They are neither restored nor"
        " deleted: playbooks/backup.yml --tags list shows the reasons"
    )
    added = [f"{backup.name}/{path}" for backup in backups for path in backup.added]
    foreign = (
        f"{url} has files that no backup lists ({shorten(added)}), expected none. Retention keeps a backup that holds"
        " one: move them elsewhere"
    )
    return [text for text, found in ((warning, names), (foreign, added)) if found]


def choose(
    backups: Sequence[Backup], name: str, cluster: str, url: str, origin: str = "", *, to_restore: bool = True
) -> Backup:
    """Return the named backup, or by default the newest one. The default is never an older one.

    The default is rejected if it may have been taken after a data loss. To be restored, it must also be a regular
    backup of this deployment: a safety backup would undo the last restore, and one with a name may hold a state that
    its operator wanted only to preserve. Another origin is accepted if this one has no backup, as after the loss of
    a region.

    Raises:
        BackupError: the backup does not exist, is damaged, belongs to another deployment, or must be named.
    """
    listing = "".join(f"\n{line}" for line in describe(backups, cluster))
    chosen = next((one for one in backups if one.name == name), None) if name else newest(backups, cluster, origin)
    if chosen is None:
        raise BackupError(
            f"{url} has no backup {f'named {name}' if name else f'of {cluster}'}, expected one: "
            f"set backup_location, backup_cluster or backup_name{listing}"
        )
    if not chosen.is_accessible:
        raise BackupError(f"{_damage(chosen, url)}{listing}")
    if chosen.problem:
        raise BackupError(
            f"{_damage(chosen, url)}, expected a complete backup: choose another with -e backup_name=NAME{listing}"
        )
    if chosen.cluster != cluster:
        raise BackupError(
            f"{url}/{chosen.name} belongs to {chosen.cluster}, expected {cluster}: to restore it, copy it to the "
            f"sibling directory {chosen.cluster} and add -e backup_cluster={chosen.cluster}"
        )
    is_timed = bool(TIMED_NAME.fullmatch(chosen.name))
    if name or not (is_timed or to_restore):
        return chosen
    own = complete(with_predecessors(backups, origin), cluster) if origin else []
    is_foreign = bool(own) and chosen not in own
    if to_restore and (is_foreign or not is_timed):
        found = "is from another deployment of this name" if is_foreign else "is a named or safety backup"
        raise BackupError(
            f"The newest backup, {chosen.name}, {found}, expected a regular backup of this deployment: to use it, add"
            f" -e backup_name={chosen.name}, or else name an older one{listing}"
        )
    series = rotated(own or backups, cluster)
    normal = (suspects(backups, cluster) | collapses(series)).get(chosen.name)
    if normal:
        is_emptied = normal.has_files and not chosen.has_files
        raise BackupError(
            f"The newest backup, {chosen.name}, has {'no files and ' if is_emptied else ''}{chosen.rows} rows, expected"
            f" about the {normal.rows} of {normal.name}; it may have been taken after a data loss or a teardown: choose"
            f" one with -e backup_name=NAME{listing}"
        )
    return chosen


def shares(backup: Backup, nodes: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Assign each part of a backup to one data node. Return those nodes with their `files` and `unpacked_bytes`."""
    found = []
    for index, node in enumerate(nodes):
        node_ids = backup.ndb.get("node_ids", [])[index :: len(nodes)]
        files = [{"name": path, **backup.files[path]} for node_id in node_ids for path in backup.part(node_id)]
        unpacked = sum(backup.ndb.get("part_bytes", {}).get(str(node_id), 0) for node_id in node_ids)
        found += [{**node, "files": files, "unpacked_bytes": unpacked}] if files else []
    return found
