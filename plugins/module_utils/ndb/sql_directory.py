# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where an SQL node keeps its data."""

from __future__ import annotations

from pathlib import Path


def is_initialized(directory: str) -> bool:
    """Whether a directory has MySQL's data dictionary."""
    return Path(directory, "mysql.ibd").exists()


def sql_data_dir(setting: str) -> str:
    """MySQL's datadir for the value of ndb_sql_data_dir.

    If the setting is a link to an uninitialized directory, the datadir is a subdirectory. A new datadir is renamed into
    place, which must not replace the link or its target.
    """
    path = Path(setting)
    return str(path / "lambdafs") if path.is_symlink() and not is_initialized(setting) else setting
