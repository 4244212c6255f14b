# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether each file system would find its own files after a restore."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ..settings.omissions import DATABASES
from ..state.databases import Databases, database_options


def restored_database_problem(backup: Mapping[str, Any], wanted: Databases, given: Collection[str]) -> str:
    """A message unless the file systems use the databases that they had at the time of the backup.

    Args:
        backup: the key `ndb` of the manifest. It lacks `file_systems` if the deployment had not recorded its databases.
        wanted: the databases of this run.
        given: the file systems whose database the user has set.
    """
    inodes = {table["database"]: table["rows"] for table in backup["tables"] if table["name"] == "hdfs_inodes"}
    saved = backup.get("file_systems", {})
    if saved.keys() != DATABASES.keys():
        saved = dict.fromkeys(DATABASES, *inodes) if len(inodes) == 1 else {}
    if other := {system: name for system, name in saved.items() if wanted[system] != name}:
        return (
            f"The backup has λFS in the database {saved['lambdafs']} and HopsFS in {saved['hopsfs']}, expected "
            f"{wanted['lambdafs']} and {wanted['hopsfs']}: run site.yml {database_options(other)}, and then restore "
            "again. Nothing was changed."
        )
    unused = sorted(name for name, rows in inodes.items() if rows > 1 and name not in wanted.values())
    if not saved and (not inodes.keys() >= {*wanted.values()} or (unused and DATABASES.keys() - given)):
        return (
            f"The backup has file systems in the databases {', '.join(sorted(inodes)) or 'none'}, expected "
            f"{' and '.join(sorted({*wanted.values()}))}: set {' and '.join(DATABASES.values())} to their values at "
            "the time of the backup, run site.yml, and then restore again. Nothing was changed."
        )
    return ""
