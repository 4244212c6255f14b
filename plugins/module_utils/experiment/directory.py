# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The layout of an experiment's directory, and readers of its definition and of its report's files."""

from __future__ import annotations

import csv
import io
import json
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..common.advice import file_advice
from ..common.repeated_keys import repeated_key_problems
from ..common.replacement import replace_file
from .axis import DEPLOYMENTS
from .file import MEASURED, PLATFORMS, ExperimentError, setting_defaults
from .metrics import METRICS, metric_problems
from .shapes import Shape, shape_problems

RUNS = "runs"
DEFINITION = "experiment.json"
# It has a numbered directory for each report that a later one could not contain
EARLIER = "earlier"
# A report and each run have a manifest
MANIFEST = "manifest.json"
TABLE, LATENCY_TABLE, TIMELINE_TABLE = "results.csv", "latency.csv", "timeline.csv"
DISTRIBUTION_TABLE = "distribution.csv"
# A cell of a table that is a number
NUMBER = re.compile(r"-?[0-9]+(\.[0-9]+)?([eE][-+]?[0-9]{1,3})?")
# The keys that every release has stored in a definition
_DEFINITION_KEYS = ("name", "systems", "clients", "repetitions", "operations", "deployment")
_NUMBERS: Shape = [int]
_PRICES: Shape = ({"instances": {str: float}, "volumes": {str: float}, str: float}, str, type(None))
_REPORT: Shape = {
    "experiments": [{"prices": _PRICES, "missing": {str: str}}],
    "prices": _PRICES,
    "panels": [str],
    "files": [str],
    "checksums": {str: str},
}


def is_kept_report(folder: Path) -> bool:
    """Whether it is an earlier report of an experiment, whose runs are in that experiment's directory."""
    return folder.parent.name == EARLIER and not (folder / RUNS).exists()


def experiment_directory(folder: Path) -> Path:
    """The directory that has the runs of a report."""
    return experiment_directory(folder.parent.parent) if is_kept_report(folder) else folder


def read_definition(folder: Path) -> dict[str, Any]:
    """What an experiment measures, as recorded in its directory. A kept report may have that only in its manifest.

    Raises:
        ExperimentError: there is none, or it has a mistake. Users edit it to rename and drop builds.
    """
    file = folder / DEFINITION
    if is_kept_report(folder) and not file.exists() and (reported := stored_manifest(folder).get("experiments")):
        name = experiment_directory(folder).name
        return _checked(min(reported, key=lambda one: one.get("folder") != name)["definition"], folder / MANIFEST)
    try:
        text = file.read_text(encoding="utf-8-sig")
        found = json.loads(text)
    except OSError as error:
        advice = file_advice(error, "name the directory of an experiment, which has that file and runs/")
        raise ExperimentError(
            [f"{file} cannot be read ({error.strerror}), expected the definition of an experiment: {advice}"]
        ) from error
    except ValueError as error:
        raise ExperimentError([f"{file} is not JSON in UTF-8: {error}: correct it"]) from error
    if repeated := repeated_key_problems(text, str(file)):
        raise ExperimentError(repeated)
    return _checked(found, file)


def _checked(definition: Any, file: Path) -> dict[str, Any]:
    """Return the definition with each build's label as text, also one that a user has written without quotes."""
    if missing := [key for key in _DEFINITION_KEYS if not isinstance(definition, dict) or key not in definition]:
        raise ExperimentError([f"{file} lacks {', '.join(missing)}, expected all keys of an experiment: restore them"])
    builds = definition.get("builds", {})
    if not isinstance(builds, dict) or not all(isinstance(build, dict) for build in builds.values()):
        raise ExperimentError([f"builds in {file} is not an object of objects, expected one for each ID: correct it"])
    for name, build in builds.items():
        label = build.get("label")
        if isinstance(label, list | dict):
            raise ExperimentError([f"The label of build {name} in {file} is {label}, expected a name: correct it"])
        build["label"] = label if isinstance(label, str) else "" if label is None else json.dumps(label)
    problems = list(shape_problems(definition, _definition_shape())) or list(_value_problems(definition))
    if problems := [f"{one}: correct it" for one in problems] or list(metric_problems(definition.get(METRICS, {}))):
        raise ExperimentError([f"{file}: {problem}" for problem in problems])
    return dict(definition)


def _definition_shape() -> Shape:
    # A number in an experiment's file may have been in quotes
    settings = {name: dict if isinstance(one, dict) else (float, str, bool) for name, one in setting_defaults().items()}
    parts = {"libraries": {str: str}, "shaded": [str], "namenode_images": [str]}
    return {
        **dict.fromkeys(("repetitions", "warmups", "hopsfs_namenodes", "paper_figure"), int),
        **dict.fromkeys(("clients", DEPLOYMENTS), _NUMBERS),
        "name": str,
        "systems": [str],
        "axis": {str: [(float, str, bool)]},
        "operations": {str: settings},
        "variants": {str: {"settings": settings, "properties": dict}},
        "deployment": {"tuning": dict, "properties": dict},
        "builds": {str: {"parts": parts}},
        "deployed": {str: str},
        "variant_builds": {str: {str: str}},
    }


def _value_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    for key, known in {"systems": PLATFORMS, "operations": MEASURED}.items():
        yield from (
            f"{key} has {name!r}, expected {' or '.join(known)}" for name in definition[key] if name not in known
        )
    if len(definition.get("axis", {})) > 1:
        yield f"axis has {', '.join(definition['axis'])}, expected one setting"


def stored_manifest(directory: Path) -> dict[str, Any]:
    """The manifest of the report in a directory; empty if there is none.

    Raises:
        ExperimentError: a value in it has a wrong type.
    """
    with suppress(OSError, ValueError, TypeError, KeyError):
        found: dict[str, Any] = json.loads((directory / MANIFEST).read_text(encoding="utf-8-sig"))
        if all("name" in experiment["definition"] for experiment in found["experiments"]):
            if problems := list(shape_problems(found, _REPORT)):
                raise ExperimentError([f"{directory / MANIFEST}: {problem}: correct it" for problem in problems])
            return found
    return {}


def table_rows(content: bytes) -> list[Mapping[str, str]]:
    """The rows of a CSV file. Content that is no CSV is one row with a column without a name."""
    text = content.decode("utf-8-sig", errors="replace")
    try:
        return list(csv.DictReader(io.StringIO(text, newline=""), restval=""))
    except csv.Error:
        return [{"": text}]


def stored_rows(file: Path) -> list[Mapping[str, str]]:
    """The rows of a report's table; none if it does not exist."""
    return table_rows(file.read_bytes()) if file.is_file() else []


def write_result(file: Path, content: bytes) -> None:
    """Write a file of the results atomically, with the mode that the roles give the others."""
    file.parent.mkdir(parents=True, exist_ok=True)
    replace_file(file, content, new_mode=0o644)
