# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Changes to a service that its unit file does not show: drop-ins, and binaries that were replaced."""

from __future__ import annotations

import re
import socket
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

# Allows for the difference between the two clocks that the start time is computed from
_SLACK_SECONDS = 2


def process_age(unit: Mapping[str, str]) -> float:
    """Seconds since the main process of a unit was started, from the unit's properties."""
    return time.monotonic() - int(unit.get("ExecMainStartTimestampMonotonic") or 0) / 1e6


def unit_drift(name: str, unit: Mapping[str, str]) -> list[str]:
    """A line for each drop-in, and for binaries that are newer than the running process.

    Neither is reverted: an administrator or a security update may have made the change on purpose.

    Args:
        name: the unit's name.
        unit: its properties.
    """
    where = f"Drift on {socket.gethostname()}: {name}"
    drop_ins = [path for path in unit.get("DropInPaths", "").split() if Path(path).parent.name == f"{name}.d"]
    lines = [
        f"{where} has the drop-in {path}, expected none: it overrides the settings. To undo it, remove the file, run "
        "site.yml, and restart the service."
        for path in drop_ins
    ]
    if unit.get("MainPID", "0") != "0":
        started = time.time() - process_age(unit)
        replaced = [str(path) for path in _binaries(unit) if _changed_at(path) > started + _SLACK_SECONDS]
        if replaced:
            lines.append(
                f"{where} was started before {', '.join(replaced[:3])} changed, expected it to run the files on disk. "
                "Its next restart uses the new files: if that is not intended, restore the original files first."
            )
    return lines


def _binaries(unit: Mapping[str, str]) -> Iterator[Path]:
    """The program of the unit, and the jars on its class path."""
    command = re.search(r"argv\[\]=(.*?) ;", unit.get("ExecStart", ""))
    program, *words = re.split(r"[ :]", command[1]) if command else [""]
    if program:
        yield Path(program)
    for word in words:
        if word.startswith("/") and word.endswith(".jar"):
            yield Path(word)
        elif word.startswith("/") and word.endswith("/*"):
            yield from sorted(Path(word).parent.glob("*.jar"))


def _changed_at(path: Path) -> float:
    """The change time cannot be preserved by a copy, unlike the modification time."""
    with suppress(OSError):
        return max(path.lstat().st_ctime, path.stat().st_ctime)
    return 0
