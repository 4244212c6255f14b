# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the plan of an experiment says about its stored results: runs that leave the tables, and gaps in a baseline."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from ..common.advice import abridged
from .axis import axis_of, value_text
from .builds import BASELINE, build_of
from .directory import EARLIER
from .matching import SERIES_LABELS, Match, has_known_build, left_out, matches_of, valid_measurements
from .plan import Definition
from .results import Result, key_of
from .stored_report import directory_for_definition
from .variants import VARIANTS

_SHOWN_REASONS = 8


def left_out_text(reasons: Iterable[str]) -> str:
    """The number of runs for each reason."""
    return abridged([f"{count} {reason}" for reason, count in Counter(reasons).items()], _SHOWN_REASONS)


def stored_notices(
    definition: Definition, stored: Definition, results: Sequence[Result], directory: Path
) -> tuple[list[str], str]:
    """Compare an experiment with the `stored` definition and the results in its directory.

    Returns:
        The notices; and where to keep the tables of the stored definition, or nothing if all their runs still match.
    """
    notices, reasons, kept = [], left_out(definition, results), ""
    if reasons:
        if stored and reasons.keys() - left_out(stored, results).keys():
            kept = str(directory_for_definition(directory))
        notices.append(
            f"These valid runs do not match the file and the deployment, so the tables will not have them: "
            f"{left_out_text(reasons.values())}. Earlier tables stay in {kept or directory / EARLIER}. If you did "
            "not mean to change a value, restore it"
        )
    return [*notices, *(() if VARIANTS in definition else _baseline_notices(definition, results))], kept


def moved_notices(results: Sequence[Result], destination: Path) -> list[str]:
    """The notice for the results of an earlier version, which move as a whole."""
    if not (count := len(valid_measurements(results))):
        return []
    return [
        f"{count} valid run{'s' * (count > 1)} of an earlier version, which measured with other settings, will move "
        f"to {destination} with the tables"
    ]


def _series_key(labels: Definition) -> str:
    return key_of({name: labels.get(name) for name in SERIES_LABELS})


def _baseline_notices(definition: Definition, results: Sequence[Result]) -> Iterator[str]:
    """For each system whose baseline is not the deployed build and tuning: the points that it lacks."""
    matches = list(matches_of(definition, results))
    measured = [result for result in valid_measurements(results) if has_known_build(definition, result)]
    for system in definition["systems"]:
        own = [match for match in matches if match.run["labels"]["system"] == system]
        deployed = {"labels": own[0].run["labels"]}
        manifests = [*(one.manifest for one in measured if one.manifest["labels"]["system"] == system), deployed]
        baseline = min(manifests, key=lambda manifest: build_of(definition, manifest)[1] != BASELINE)
        series = _series_key(baseline["labels"])
        if series != _series_key(deployed["labels"]) and (missing := _missing_points(own, series)):
            build, label = build_of(definition, baseline)
            tuning = "" if build != build_of(definition, deployed)[0] else " with its earlier tuning"
            yield (
                f"The baseline of {system}, build {label or build!r}{tuning}, lacks these points (by "
                f"{axis_of(definition)[0] or 'clients'}), so they get no ratio to it: {missing}. To add them, deploy "
                "it again and run this file"
            )


def _missing_points(matches: Iterable[Match], series: str) -> str:
    points: dict[str, dict[float | str | None, bool]] = {}
    for match in matches:
        value = match.run["axis_value"] if match.run["axis"] else match.run["labels"]["clients"]
        own = points.setdefault(match.run["benchmark"], {})
        own[value] = own.get(value) or any(_series_key(one.manifest["labels"]) == series for one in match.valid)
    missing = {name: [value_text(value) for value, found in own.items() if not found] for name, own in points.items()}
    return "; ".join(f"{name} at {', '.join(values)}" for name, values in missing.items() if values)
