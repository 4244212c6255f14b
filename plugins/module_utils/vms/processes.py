# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The server processes of a VM, with their systemd units and TCP ports, read from /proc."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from .state import read_text

_LISTEN = "0A"
_UNIT = re.compile(r"^\d+:(?:name=systemd)?:.*/([^/\n]+\.(?:service|scope))(?:/[^/\n]*)?$", re.MULTILINE)


def listening_ports(proc: Path) -> dict[str, int]:
    """The port of each listening TCP socket, by the target of a file descriptor's link."""
    tables = (read_text(proc / "net" / name) or "" for name in ("tcp", "tcp6"))
    rows = [line.split() for table in tables for line in table.splitlines()[1:]]
    return {f"socket:[{row[9]}]": int(row[1].rpartition(":")[2], 16) for row in rows if row[3] == _LISTEN}


def open_files(process: Path) -> Iterator[str]:
    """The targets of a process's file descriptors, given its directory in /proc."""
    with suppress(PermissionError):
        for descriptor in (process / "fd").iterdir():
            with suppress(FileNotFoundError):  # closed meanwhile
                yield str(descriptor.readlink())


def unit_of(process: Path) -> str:
    """The systemd unit of a process, given as its directory in /proc; empty if it has none."""
    unit = _UNIT.search((process / "cgroup").read_text(encoding="utf-8", errors="replace"))
    return unit[1] if unit else ""


def _describe(process: Path, ports: Mapping[str, int]) -> dict[str, Any]:
    return {
        "pid": int(process.name),
        "name": (process / "comm").read_text(encoding="utf-8", errors="replace").strip(),
        "unit": unit_of(process),
        "ports": sorted({ports[target] for target in open_files(process) if target in ports}),
    }


def _serves(process: Path) -> bool:
    """Whether a process is neither a zombie nor a mysqld that only initializes a data directory."""
    words = (process / "cmdline").read_bytes().split(b"\0")
    return bool(words[0]) and not any(word.startswith(b"--initialize") for word in words)


def server_processes(proc: Path, names: Collection[str]) -> list[dict[str, Any]]:
    """The processes that listen on a TCP port or have one of the names. Arguments may be secret and are omitted."""
    ports = listening_ports(proc)
    found = []
    for process in proc.glob("[0-9]*"):
        with suppress(FileNotFoundError, ProcessLookupError):  # ended meanwhile
            described = _describe(process, ports)
            if described["ports"] or (described["name"] in names and _serves(process)):
                found.append(described)
    return sorted(found, key=lambda described: described["pid"])
