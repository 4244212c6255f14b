# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The record of a drill's databases. Each has an empty database as its mark, created first and dropped last."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable


class NameTaken(Exception):
    """A drill would replace a database that no drill has created; nothing was changed."""


def mark_of(database: str) -> str:
    """Return the name of a database's mark. It is a hash, because a prefixed name could exceed 64 characters."""
    return f"lambdafs_drill_{hashlib.sha256(database.encode()).hexdigest()[:16]}"


def name_problems(needed: Iterable[str], present: Collection[str]) -> list[str]:
    """A message for each database that a drill needs, and that exists without a mark."""
    return [
        f"The database {name} exists, but no drill has recorded it; expected that name to be free for the drill: move "
        "its tables to another database, or drop it if an interrupted drill of release 0.7.0 or older has left it"
        for name in needed
        if name in present and mark_of(name) not in present
    ]
