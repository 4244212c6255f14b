# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the report that an earlier run has written into a directory, and the earlier reports that are kept there."""

from __future__ import annotations

import codecs
import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path

from ..aws.prices import Prices
from .directory import (
    DEFINITION,
    DISTRIBUTION_TABLE,
    EARLIER,
    LATENCY_TABLE,
    MANIFEST,
    NUMBER,
    TABLE,
    TIMELINE_TABLE,
    stored_manifest,
    stored_rows,
    table_rows,
)
from .earlier_formats import reported_prices
from .file import ExperimentError

FIGURES = tuple(
    f"{name}{end}"
    for name in ("figure", "latency", "timeline", "distribution")
    for end in (".svg", ".png", "-caption.txt")
)
# The tables that only some reports have
FURTHER_TABLES = (LATENCY_TABLE, TIMELINE_TABLE, DISTRIBUTION_TABLE)
# The key of a report's manifest with the checksum of each file as it was drawn. Releases up to 0.10.0 did not write it
CHECKSUMS = "checksums"
# The files of a report, except its panels. The table is last, so a copy that has it is complete
_FILES = (MANIFEST, "ratios.txt", "ratios.csv", *FURTHER_TABLES, *FIGURES, TABLE)
# The columns of text that tell the rows of a table apart
_NAMES = ("experiment", "run", "operation")
# The columns whose numbers are no measurement of their row's run
_EDITABLE = ("build_label", "discarded_runs", "paper_figure")


@dataclass(frozen=True)
class Kept:
    """Where a replaced report stays.

    Attributes:
        files: the copies to write.
        numbers: the directory that then has the numbers which the new report lacks; None if there are none.
        edits: the copies of the files that the user has edited.
    """

    files: Mapping[Path, bytes] = field(default_factory=dict)
    numbers: Path | None = None
    edits: Sequence[Path] = ()


def stored_prices(name: str, *directories: Path) -> Prices:
    """An experiment's prices in the first of these reports that has it; empty for the built-in list.

    Raises:
        ExperimentError: the last directory has tables, but their manifest is lost.
    """
    for manifest in map(stored_manifest, directories):
        for experiment in manifest.get("experiments", []):
            if experiment["definition"]["name"] == name:
                prices = reported_prices(manifest, experiment)
                return prices if isinstance(prices, Mapping) else {}
    own = directories[-1]
    if not stored_manifest(own) and (found := [file for file in _FILES if (own / file).exists()]):
        raise ExperimentError(
            [
                f"{own / MANIFEST} is missing or damaged, expected the prices of the last report: restore it, or move"
                f" {', '.join(found)} away to use the prices that come with the collection"
            ]
        )
    return {}


def stored_panels(directory: Path) -> list[Path]:
    """The panels that the report in a directory has written."""
    names = stored_manifest(directory).get("panels", ())
    return sorted(file for file in directory.glob("panels/*.pdf") if f"panels/{file.name}" in names)


def stored_files(directory: Path) -> list[Path]:
    """The files that the report in a directory has written. A manifest of 0.9.0 or earlier lists only its panels."""
    names = stored_manifest(directory).get("files", [name for name in _FILES if not name.startswith("distribution")])
    others = (directory / name for name in _FILES if name in names)
    return [*stored_panels(directory), *(file for file in others if file.is_file())]


def directory_for_definition(directory: Path) -> Path:
    """Where to keep the report of an experiment's stored definition: the same place if it was kept before."""
    stored = (directory / DEFINITION).read_bytes()
    kept = (file.parent for file in sorted(directory.glob(f"{EARLIER}/*/{DEFINITION}")) if file.read_bytes() == stored)
    return next(kept, None) or _unused_directory(directory)


def checksum(content: bytes) -> str:
    """The checksum of a report's file. Git and editors change its line ends and its byte order mark."""
    return hashlib.sha256(content.removeprefix(codecs.BOM_UTF8).replace(b"\r\n", b"\n")).hexdigest()


def edited_files(directory: Path, new: Mapping[str, str]) -> list[Path]:
    """The files of the report in a directory that have neither their recorded checksum nor their `new` one."""
    drawn = stored_manifest(directory).get(CHECKSUMS, {})
    names = {file: file.relative_to(directory).as_posix() for file in stored_files(directory)}
    return [
        file
        for file, name in names.items()
        if name in drawn and checksum(file.read_bytes()) not in (drawn[name], new.get(name))
    ]


def keep_report(directory: Path, contents: Mapping[str, bytes], edited: Sequence[Path], *, has_lost: bool) -> Kept:
    """Plan how to keep the report in a directory, if it has a number that a new report lacks, or may have an edit.

    Args:
        contents: the files of the new report.
        edited: the edited files that the new report replaces or deletes.
        has_lost: whether the new report lacks something that these tables would not show.
    """
    files = stored_files(directory)
    if not set(files) - {directory / MANIFEST}:
        return Kept()
    tables = {file.name: stored_rows(file) for file in files if file.name in (TABLE, *FURTHER_TABLES)}
    has_numbers = not all(_is_within(rows, table_rows(contents.get(name, b""))) for name, rows in tables.items())
    if not (edited or has_lost) and CHECKSUMS in stored_manifest(directory):
        if not has_numbers:
            return Kept()
        for earlier in sorted(file.parent for file in directory.glob(f"{EARLIER}/*/{TABLE}")):
            if all(_is_within(rows, stored_rows(earlier / name)) for name, rows in tables.items()):
                return Kept(numbers=earlier)
    kept = _unused_directory(directory)
    return Kept(
        {kept / file.relative_to(directory): file.read_bytes() for file in files},
        kept if has_numbers else None,
        [kept / file.relative_to(directory) for file in edited],
    )


def _unused_directory(directory: Path) -> Path:
    return next(path for path in (directory / EARLIER / str(number) for number in count(1)) if not path.exists())


def _is_within(rows: Sequence[Mapping[str, str]], others: Sequence[Mapping[str, str]]) -> bool:
    """Whether each row's numbers are in one row of another table, which may have further rows, columns and values."""
    if rows == others[: len(rows)]:
        return True
    if any("experiment" not in row or None in row for row in rows):  # a spreadsheet saved it in another form
        return False
    wanted: dict[tuple[str, ...], set[tuple[float | str, ...]]] = {}
    for row in rows:
        columns = tuple(
            name for name, text in row.items() if name in _NAMES or (NUMBER.fullmatch(text) and name not in _EDITABLE)
        )
        wanted.setdefault(columns, set()).add(_cells(row, columns))
    return all(own <= {_cells(row, columns) for row in others} for columns, own in wanted.items())


def _cells(row: Mapping[str, str], columns: Sequence[str]) -> tuple[float | str, ...]:
    texts = (row.get(name, "") for name in columns)
    return tuple(float(text) if NUMBER.fullmatch(text) else text for text in texts)
