# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which stored runs belong in the tables of an experiment, and why the others do not."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .axis import DEPLOYMENT_AXES, SCHEDULER
from .directory import DEFINITION
from .file import OWN_STARTS, ExperimentError
from .plan import Definition, Run, all_measurements, has_own_start
from .results import RESTORE_RUN, Result, key_of
from .summary import SUMMARY
from .tuning import TUNING

# The labels that separate the series of one system
SERIES_LABELS = ("build", SCHEDULER, TUNING)
_UNSET = "unset"
# The names that users know, by the keys that lead to a value in a run's labels
_NAMES = {
    ("benchmark",): "operation",
    ("namenodes",): "hopsfs_namenodes",
    **{axis.place: name for name, axis in DEPLOYMENT_AXES.items()},
}


@dataclass(frozen=True)
class Match:
    """The runs of one series or several that a planned run stands for."""

    run: Run
    valid: Sequence[Result]
    invalid: Sequence[Result]


def key_across_series(labels: Mapping[str, Any]) -> str:
    """The same for a run of any build and tuning."""
    return key_of({**labels, **dict.fromkeys(SERIES_LABELS)})


def valid_measurements(results: Iterable[Result]) -> list[Result]:
    """The valid runs, without warm-ups and preparations."""
    return [one for one in results if not one.problems and (one.manifest.get("labels") or {}).get("repetition")]


def has_known_build(definition: Definition, result: Result) -> bool:
    """Whether the definition still lists a run's build. Users delete an entry to drop that build."""
    labels = result.manifest.get("labels") or {}
    return "build" not in labels or labels["build"] in definition.get("builds", {})


def matches_of(definition: Definition, results: Sequence[Result]) -> Iterator[Match]:
    """The stored runs for each run of an experiment, in its order. Repetitions beyond the file's number count too."""
    valid: dict[str, list[Result]] = {}
    invalid: dict[str, list[Result]] = {}
    # Of the runs with the same labels on the same machines, the latest counts
    latest = {(result.key, *result.testbed.values()): result for result in results if not result.problems}
    for result in latest.values():
        if has_known_build(definition, result):
            valid.setdefault(key_across_series(result.manifest.get("labels") or {}), []).append(result)
    for result in results:
        if result.problems:
            invalid.setdefault(key_across_series(result.manifest.get("labels") or {}), []).append(result)
    stored = (result.manifest["labels"]["repetition"] for result in valid_measurements(results))
    planned: dict[str, Run] = {}  # variants with the same settings share a key
    for run in all_measurements({**definition, "repetitions": max([definition["repetitions"], *stored])}):
        planned.setdefault(key_across_series(run["labels"]), run)
    for key, run in planned.items():
        yield Match(run, valid.get(key, []), invalid.get(key, []))


def check_throughputs(definition: Definition, results: Sequence[Result]) -> None:
    """Check that no run of the tables has lost its throughput, so that no mean is that of the other repetitions.

    Raises:
        ExperimentError: one has.
    """
    valid = (result for match in matches_of(definition, results) for result in match.valid)
    if lost := [result for result in valid if result.manifest.get("plan", {}).get("done") and not result.trials]:
        raise ExperimentError(
            [
                f"The valid run {result.folder} has no throughput, expected it in {SUMMARY} or its log"
                f" ({'; '.join(result.summary.missing())}): {RESTORE_RUN}"
                for result in lost
            ]
        )


def left_out(definition: Definition, results: Sequence[Result]) -> dict[str, str]:
    """The valid runs that the tables lack, by name, each with a reason that completes "3 runs"."""
    wanted: dict[tuple[str, ...], dict[str, dict[str, None]]] = {}
    shown = set()
    for match in matches_of(definition, results):
        shown |= {result.folder for result in match.valid}
        labels = match.run["labels"]
        for name, value in _flattened(labels).items():
            wanted.setdefault((labels["system"], labels["benchmark"]), {}).setdefault(name, {})[value] = None
    return {
        result.folder.name: _reason(definition, result, wanted)
        for result in valid_measurements(results)
        if result.folder not in shown
    }


def _reason(definition: Definition, result: Result, wanted: Mapping[tuple[str, ...], Mapping[str, Any]]) -> str:
    if not has_known_build(definition, result):
        return f"of a build that {DEFINITION} does not list"
    labels = result.manifest["labels"]
    if OWN_STARTS in definition and not has_own_start(labels):
        return "whose repetitions shared their NameNodes, as up to release 0.10.0"
    own = _flattened(labels)
    if (now := wanted.get((labels["system"], labels["benchmark"]))) is None:
        name, known = (
            ("operation", "operations") if labels["system"] in definition["systems"] else ("system", "systems")
        )
        own, now = {name: own[name]}, {name: definition[known]}
    differences = [
        f"{name} {own.get(name, _UNSET)} (now {' or '.join(now.get(name, [_UNSET]))})"
        for name in {**own, **now}
        if own.get(name, _UNSET) not in now.get(name, [_UNSET])
    ]
    return f"with {' and '.join(differences)}" if differences else "repeated later, or with other settings"


def _flattened(labels: Mapping[str, Any], place: tuple[str, ...] = ()) -> dict[str, str]:
    """The labels of a point as text, by the name of their setting."""
    found: dict[str, str] = {}
    for key, value in labels.items():
        own = (*place, key)
        if isinstance(value, Mapping) and own != (TUNING,):
            found |= _flattened(value, own)
        elif place or key not in (*SERIES_LABELS, "repetition"):
            found[_NAMES.get(own) or ".".join(own[1:] or own)] = str(value)
    return found
