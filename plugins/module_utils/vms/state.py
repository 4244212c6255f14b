# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspects a VM: units, users, memory, and the files that a service was started with."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from .unit_drift import process_age, unit_drift

RUN_DIR = Path("/run")
_MEMORY_LIMITS = ("/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes")


def read_text(path: Path) -> str | None:
    """The content of a file, or None if it does not exist."""
    return path.read_text(encoding="utf-8") if path.is_file() else None


def changed_files(started_dir: Path, files: Sequence[Path]) -> list[str]:
    """The files that differ from their copies in `started_dir`, one sentence each."""
    return [f"{path.name} changed" for path in files if read_text(started_dir / path.name) != read_text(path)]


def started_command(started_dir: Path, unit: str) -> str:
    """The command that started a unit's process, from the unit's copy in `started_dir`; empty without a copy."""
    lines = (read_text(started_dir / unit) or "").splitlines()
    return next((line.partition("=")[2] for line in lines if line.startswith("ExecStart=")), "")


def parse_properties(text: str) -> dict[str, str]:
    """Parse the output of `systemctl show`."""
    return {name: value for name, _equals, value in (line.partition("=") for line in text.splitlines())}


def is_running(unit: Mapping[str, str]) -> bool:
    """Whether a unit has a main process, from its properties."""
    return unit.get("ActiveState") in ("active", "activating", "reloading") and unit.get("MainPID", "0") != "0"


def is_settled(unit: Mapping[str, str]) -> bool:
    """Whether a unit is active, is enabled at boot, and needs no daemon reload."""
    wanted = {"ActiveState": "active", "UnitFileState": "enabled", "NeedDaemonReload": "no"}
    return all(unit.get(name) == value for name, value in wanted.items())


def process_reasons(unit: Mapping[str, str], asked_ago: float) -> list[str]:
    """Why a unit's process needs a restart although its files are unchanged, one message each.

    Args:
        unit: its properties.
        asked_ago: seconds since a restart was requested, or 0 if none was. It does not depend on other hosts' clocks.
    """
    age = process_age(unit)
    return ["it was started before the restart was requested"] if is_running(unit) and 0 < asked_ago < age else []


def describe_unit(
    name: str,
    files: Sequence[Path],
    show_unit: Callable[[str], str],
    restart_asked_ago: float = 0,
) -> dict[str, Any]:
    """The state of a unit, and why its process needs a restart.

    Args:
        name: the unit's name; it keeps copies of its files in a run-time directory of the same name.
        files: the files that it copies.
        show_unit: returns `systemctl show` of a unit.
        restart_asked_ago: seconds since a restart was requested, or 0 if none was.
    """
    unit = parse_properties(show_unit(name))
    running = is_running(unit)
    started_dir = RUN_DIR / Path(name).stem
    return {
        "loaded": unit.get("LoadState") == "loaded",
        "running": running,
        "settled": is_settled(unit),
        "drift": unit_drift(name, unit),
        "command": started_command(started_dir, name) if running else "",
        "restart_reasons": (
            changed_files(started_dir, files) + process_reasons(unit, restart_asked_ago) if running else []
        ),
    }


def memory_mb() -> int:
    """The VM's memory in MiB, or its cgroup limit if that is lower."""
    total = re.search(r"^MemTotal:\s+(\d+) kB", Path("/proc/meminfo").read_text(encoding="ascii"), re.MULTILINE)
    amounts = [int(total[1]) * 1024] if total else []
    texts = (read_text(Path(path)) for path in _MEMORY_LIMITS)
    amounts += [int(text) for text in texts if text and text.strip().isdigit()]
    return min(amounts) // 1024 // 1024


def user_exists(name: str) -> bool:
    """Whether the VM has a user of this name."""
    return any(line.startswith(f"{name}:") for line in (read_text(Path("/etc/passwd")) or "").splitlines())
