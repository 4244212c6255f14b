"""Finds failed units and Python tracebacks in the journals of a lab's VMs, also of stopped and removed ones."""

from __future__ import annotations

import json
import math
import os
import subprocess
from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from time import time
from typing import Any

from lab.settings import LabFiles
from lab.software import image

# "UNIT: Failed with result 'RESULT'", also if systemd then restarts the unit
_UNIT_FAILED = "d9b373ed55a64feb8242e02dbe79a49c"
_TRACEBACK = "Traceback (most recent call last):"
_SHOWN_LINES = 12


@dataclass
class _Declaration:
    units: tuple[str, ...]
    begin: float
    end: float = math.inf

    def covers(self, unit: str, moment: float) -> bool:
        return self.begin <= moment <= self.end and any(fnmatchcase(unit, f"{one}.service") for one in self.units)


_declarations: list[_Declaration] = []


@contextmanager
def failing(*units: str) -> Iterator[None]:
    """Declare that a block, or a test that it decorates, makes these services fail. That excuses no traceback."""
    declaration = _Declaration(units, time())
    _declarations.append(declaration)
    try:
        yield
    finally:
        declaration.end = time()


def problems(entries: Iterable[dict[str, Any]]) -> list[str]:
    """The first undeclared failure and the first traceback of each unit on each VM, with their lines."""
    recent: dict[tuple[str, str], deque[str]] = defaultdict(lambda: deque(maxlen=_SHOWN_LINES))
    failures: dict[tuple[str, str], list[str]] = {}
    tracebacks: dict[tuple[str, str], list[str]] = {}
    for entry in entries:
        unit, message = entry.get("UNIT") or entry.get("_SYSTEMD_UNIT", ""), str(entry.get("MESSAGE"))
        source, moment = (entry["_HOSTNAME"], unit), int(entry["__REALTIME_TIMESTAMP"]) / 1e6
        recent[source].append(message)
        if source in tracebacks or _TRACEBACK in message:
            tracebacks.setdefault(source, []).append(message)
        if entry.get("MESSAGE_ID") == _UNIT_FAILED and not any(one.covers(unit, moment) for one in _declarations):
            failures.setdefault(source, list(recent[source]))
    return [
        "\n    ".join([f"{host}: {unit} {what}", *lines[: 2 * _SHOWN_LINES]])
        for what, found in (("failed", failures), ("printed a traceback", tracebacks))
        for (host, unit), lines in found.items()
    ]


def _read(directory: Path, vm_image: str, environment: Mapping[str, str], *query: str) -> bytes:
    """The VMs' image reads the journals, so this machine needs no systemd."""
    reader = ["podman", "run", "--rm", "--network=none", "--log-driver=none", "--env=SYSTEMD_COLORS=0"]
    reader.append(f"--volume={directory}:/journals:ro")
    command = [*reader, vm_image, "journalctl", "--directory=/journals", *query]
    listed = subprocess.check_output(command, env=environment, stdin=subprocess.DEVNULL)
    assert listed, f"found no entry in {directory}, expected the journals of the VMs"
    return listed


def check_journals(directory: Path, vm_image: str, environment: Mapping[str, str] = os.environ) -> None:
    """Assert that the journals have no problem."""
    fields = "--output-fields=MESSAGE,MESSAGE_ID,UNIT,_HOSTNAME,_SYSTEMD_UNIT"
    listed = _read(directory, vm_image, environment, "--output=json", "_PID=1", "+", "_TRANSPORT=stdout", fields)
    found = problems(map(json.loads, listed.splitlines()))
    assert not found, "\n".join([*found, "Fix the cause, or declare a failure that the test causes with `failing`"])


def _of_lab(state_dir: Path) -> tuple[Path, str, dict[str, str]]:
    files = LabFiles(state_dir)
    system = json.loads(files.settings.read_text(encoding="utf-8"))["vm"]
    return files.journals, image.name(system), os.environ | {"CONTAINERS_CONF": str(files.containers_conf)}


def check_lab(state_dir: Path) -> None:
    """The same for a lab, unless it never had a VM."""
    if any(LabFiles(state_dir).journals.glob("*")):
        check_journals(*_of_lab(state_dir))


def journal_text(state_dir: Path) -> str:
    """Every field of a lab's journals. A search of the files misses the long ones, which are compressed."""
    return _read(*_of_lab(state_dir), "--output=export").decode("utf-8", "replace")
