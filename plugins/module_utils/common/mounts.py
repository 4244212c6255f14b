# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads fstab and the kernel's list of mounts, which have the same format."""

from __future__ import annotations

import re
from pathlib import Path

MOUNTS = Path("/proc/mounts")
FSTAB = Path("/etc/fstab")


def mount_rows(text: str) -> list[list[str]]:
    """Source, path, type and options of each entry. The table writes a blank as an octal number."""
    rows = (line.split()[:4] for line in text.splitlines() if not line.lstrip().startswith("#"))
    return [
        [re.sub(r"\\([0-7]{3})", lambda found: chr(int(found[1], 8)), one) for one in row] for row in rows if row[1:]
    ]


def mount_entry(table: Path, directory: Path) -> list[str]:
    """The row in effect for a directory, which may be a link; empty if it has none."""
    rows = mount_rows(table.read_text(encoding="utf-8", errors="replace")) if table.is_file() else []
    return next((row for row in reversed(rows) if row[1] in (str(directory), str(directory.resolve()))), [])
