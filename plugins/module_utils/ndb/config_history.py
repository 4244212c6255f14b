# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The copy of config.ini that the data nodes last ran with, and the file that a rollback installs."""

from __future__ import annotations

import re
from pathlib import Path

_PARAMETERS = re.compile(r"^\[ndbd default\]\n(?:(?!\[).*\n)*", re.MULTILINE)


def previous_file(path: Path) -> Path:
    """Where the copy of this file is stored."""
    return path.with_name(f"{path.name}.previous")


def rolled_back(present: str, previous: str) -> str:
    """The present file with the previous data node parameters. Nodes that were added since may be running, and stay."""
    found = _PARAMETERS.search(previous)
    return _PARAMETERS.sub(lambda _present: found[0], present, count=1) if found else present
