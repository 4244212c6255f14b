# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How the backups of earlier releases differ from those that this release writes, in format 3.

Format 1 contains the data nodes' files as they were written. Format 2 contains them in compressed pieces. Its manifest
has `ndb_cluster` instead of `ndb`, so that a release that cannot unpack the pieces fails before it drops anything.
Format 3 has table checksums of version 2. An older release rejects its format number, also before it drops anything.
Up to 0.10.0, a manifest neither lists the files in each part's archive nor records backup_keep.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..ndb.part_files import ARCHIVE
from ..ndb.tables import drill_databases

# Releases up to 0.2.0 did not name their origin in the marker of an unfinished backup, or in a work directory's suffix
UNNAMED_ORIGIN = ""
# Format 1 was dated in local time, which is up to 14 hours ahead of UTC
_MISDATED_SECONDS = 14 * 3600


def ndb_of(manifest: Mapping[str, Any]) -> dict[str, Any]:
    """Return the manifest's description of NDB, without the scratch databases of restore drills.

    A backup in format 1 can contain the databases that an interrupted drill left behind.
    """
    is_first = manifest["format"] == 1
    ndb = manifest["ndb" if is_first else "ndb_cluster"]
    if not ndb:
        return {}
    drills = drill_databases(ndb["databases"]) if is_first else []
    return {
        **ndb,
        "databases": {name: create for name, create in ndb["databases"].items() if name not in drills},
        "tables": [{**table, "rows": int(table["rows"])} for table in ndb["tables"] if table["database"] not in drills],
    }


def part_suffixes(backup_format: int) -> tuple[str, ...]:
    """Return the endings of the files that each data node's part must have."""
    return (".ctl", ".Data", ".log") if backup_format == 1 else (f"{ARCHIVE}00000",)


def latest_start(backup_format: int, time: int) -> int:
    """Return the latest time at which a backup with this time in its manifest can have begun."""
    return time + (_MISDATED_SECONDS if backup_format == 1 else 0)


def is_anonymous(origin: str) -> bool:
    """Whether release 0.6.0 wrote this origin on own machines, with an empty account and region."""
    return origin.startswith("//")
