# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists the backups in a store, selects one to restore, and distributes its parts among the data nodes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..settings.duration import format_duration
from .manifest import Backup, load, shorten
from .retention import collapses, in_order, rotated, suspects, with_predecessors
from .store import TIMED_NAME, BackupError, Store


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


def describe_newest(backups: Sequence[Backup], cluster: str, url: str, origin: str, now: float) -> str:
    """One line with the age of the deployment's newest complete backup. `now` is in seconds since 1970."""
    own = [one for one in with_predecessors(backups, origin) if not one.problem and one.cluster == cluster]
    if not own:
        return f"This deployment has no complete backup in {url}"
    newest = in_order(own)[-1]
    minutes = max(1, round((now - newest.time) / 60))
    return f"The newest backup is {format_duration(60 * minutes)} old: {url}/{newest.name} ({newest.summary})"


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


def choose(backups: Sequence[Backup], name: str, cluster: str, url: str, origin: str = "") -> Backup:
    """Return the named backup, or by default the newest one with a timestamp name.

    The default is rejected if it may have been taken after a data loss. A backup of another origin is the default
    only if this origin has none, as after the loss of a region.

    Raises:
        BackupError: the backup does not exist, is damaged, has lost most rows, or belongs to another deployment.
    """
    listing = "".join(f"\n{line}" for line in describe(backups, cluster))
    suspect = suspects(backups, cluster)
    if origin and not name and any(one.origin == origin for one in rotated(backups, cluster)):
        own = {one.name for one in with_predecessors(backups, origin)}
        backups = [one for one in backups if one.name in own or (one.problem and not one.origin)]
    chosen = next((backup for backup in backups if backup.name == name), None) if name else _last(backups, cluster)
    if chosen is None:
        raise BackupError(
            f"{url} has no backup {f'named {name}' if name else f'of {cluster} with a timestamp name'}, expected one: "
            f"set backup_location, backup_cluster or backup_name{listing}"
        )
    if not chosen.is_accessible:
        raise BackupError(f"{url}/{chosen.name} cannot be read: {chosen.problem}{listing}")
    if chosen.problem:
        raise BackupError(
            f"{url}/{chosen.name} is damaged ({chosen.problem}), expected all files to be intact: choose another "
            f"with -e backup_name=NAME{listing}"
        )
    if chosen.cluster != cluster:
        raise BackupError(
            f"{url}/{chosen.name} belongs to {chosen.cluster}, expected {cluster}: to restore it, copy it to the "
            f"sibling directory {chosen.cluster} and add -e backup_cluster={chosen.cluster}"
        )
    normal = None if name else (suspect | collapses(rotated(backups, cluster))).get(chosen.name)
    if normal:
        is_emptied = normal.has_files and not chosen.has_files
        raise BackupError(
            f"The newest backup, {chosen.name}, has {'no files and ' if is_emptied else ''}{chosen.rows} rows, expected"
            f" about the {normal.rows} of {normal.name}; it may have been taken after a data loss or a teardown: choose"
            f" one with -e backup_name=NAME{listing}"
        )
    return chosen


def _last(backups: Sequence[Backup], cluster: str) -> Backup | None:
    """Return the newest backup with a timestamp name, even if it is damaged.

    Skipping a damaged backup would silently restore older data.
    """
    last = next(reversed(rotated(backups, cluster)), None)
    for backup in backups:
        is_suspect = backup.problem and backup.cluster in ("", cluster) and TIMED_NAME.fullmatch(backup.name)
        # Without a sequence number, only the timestamp in the name gives the order
        if is_suspect and (not last or (backup.sequence or last.sequence, backup.name) > (last.sequence, last.name)):
            return backup
    return last


def shares(backup: Backup, nodes: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Assign each part of a backup to one data node. Return those nodes with their `files` and `unpacked_bytes`."""
    found = []
    for index, node in enumerate(nodes):
        node_ids = backup.ndb.get("node_ids", [])[index :: len(nodes)]
        files = [{"name": path, **backup.files[path]} for node_id in node_ids for path in backup.part(node_id)]
        unpacked = sum(backup.ndb.get("part_bytes", {}).get(str(node_id), 0) for node_id in node_ids)
        found += [{**node, "files": files, "unpacked_bytes": unpacked}] if files else []
    return found
