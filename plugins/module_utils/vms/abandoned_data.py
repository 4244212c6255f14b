# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the data that a server would leave behind in the directory that it is configured with.

The server's unit and configuration show that directory, so this needs no record and holds for every release.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from ..settings.omissions import DATA_DIRECTORIES, DataDirectory
from .directories import Directory
from .state import read_text

_UNIT_DIR = Path("/etc/systemd/system")


def abandoned_data_problems(directories: Sequence[Directory], unit_dir: Path = _UNIT_DIR) -> Iterator[str]:
    """One message for each directory that would replace one with data."""
    for wanted in directories:
        known = DATA_DIRECTORIES.get(wanted.setting)
        present = _configured(known, unit_dir) if known else None
        if known and present and present.resolve() != Path(wanted.path).resolve() and any(present.glob(known.data)):
            yield (
                f"Found the data of {known.unit} in {present}, expected {wanted.path} from {wanted.setting}: pass the "
                f"deployment's settings file, or set {wanted.setting} to {present}. To use the other directory, first "
                "stop that unit and move the data there"
            )


def _configured(known: DataDirectory, unit_dir: Path) -> Path | None:
    file = re.search(rf"[ =](/[^ =]*/{re.escape(known.file)})\b", read_text(unit_dir / known.unit) or "")
    text = read_text(Path(file[1])) if file else None
    found = re.search(rf"^{known.key} *= *(/.*\S)", text or "", re.MULTILINE)
    return Path(found[1]) if found else None
