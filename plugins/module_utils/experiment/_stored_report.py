# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the report that an earlier run has written into a directory, and the earlier reports that are kept there."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Mapping
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.prices import Prices
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import DEFINITION, EARLIER

MANIFEST, TABLE = "manifest.json", "results.csv"
# The files of a report, except its panels. The table is last, so a copy that has it is complete
_FILES = (
    MANIFEST,
    "ratios.txt",
    "ratios.csv",
    "latency.csv",
    "timeline.csv",
    *(f"{figure}{end}" for figure in ("figure", "latency", "timeline") for end in (".svg", ".png", "-caption.txt")),
    TABLE,
)


def stored_manifest(directory: Path) -> dict[str, Any]:
    """The manifest of the report in a directory; empty if there is none."""
    with suppress(OSError, ValueError):
        found = json.loads((directory / MANIFEST).read_text(encoding="utf-8-sig"))
        if isinstance(found, dict) and "experiments" in found:
            return found
    return {}


def stored_prices(name: str, *directories: Path) -> Prices:
    """An experiment's prices in the first of these reports that has it; empty for the built-in list."""
    for manifest in map(stored_manifest, directories):
        for experiment in manifest.get("experiments", []):
            if experiment["definition"]["name"] == name:
                # Up to release 0.8.0, all experiments of a report had the same prices
                prices = experiment.get("prices", manifest.get("prices"))
                return prices if isinstance(prices, Mapping) else {}
    return {}


def stored_panels(directory: Path) -> list[Path]:
    """The panels that the report in a directory has written."""
    names = stored_manifest(directory).get("panels", ())
    return sorted(file for file in directory.glob("panels/*.pdf") if f"panels/{file.name}" in names)


def directory_for_definition(directory: Path) -> Path:
    """Where to keep the report of an experiment's stored definition: the same place if it was kept before."""
    stored = (directory / DEFINITION).read_bytes()
    kept = (file.parent for file in sorted(directory.glob(f"{EARLIER}/*/{DEFINITION}")) if file.read_bytes() == stored)
    return next(kept, None) or _unused_directory(directory)


def keep_report(directory: Path, table: bytes) -> tuple[Path | None, dict[Path, bytes]]:
    """Plan how to keep the report in a directory, if it has runs that a new table lacks.

    Returns:
        The directory that has those runs afterwards, or None if there are none; and the files to write for that.
    """
    runs = _runs_of((directory / TABLE).read_bytes()) if (directory / TABLE).is_file() else set()
    if runs <= _runs_of(table):
        return None, {}
    for file in sorted(directory.glob(f"{EARLIER}/*/{TABLE}")):
        if runs <= _runs_of(file.read_bytes()):
            return file.parent, {}
    kept = _unused_directory(directory)
    files = [*stored_panels(directory), *(directory / name for name in _FILES if (directory / name).is_file())]
    return kept, {kept / file.relative_to(directory): file.read_bytes() for file in files}


def _unused_directory(directory: Path) -> Path:
    return next(path for path in (directory / EARLIER / str(number) for number in count(1)) if not path.exists())


def _runs_of(table: bytes) -> set[tuple[str | None, ...]]:
    """The experiment and the name of each run in results.csv. A spreadsheet may have saved it in another form."""
    text = table.decode("utf-8-sig", errors="replace")
    try:
        rows = list(csv.DictReader(io.StringIO(text, newline="")))
    except csv.Error:
        return {(text,)}
    return {(row["experiment"], row["run"]) if {"experiment", "run"} <= row.keys() else (str(row),) for row in rows}
