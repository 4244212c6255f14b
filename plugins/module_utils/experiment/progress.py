# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the line that reports a run of an experiment, with the time left and the cost so far."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any

from ..settings.duration import format_duration
from .plan import Definition, Run, all_measurements, estimate, plan_of
from .report import row_of
from .results import Result, key_of, successes

SizeHistory = Sequence[tuple[float, Mapping[str, int]]]
"""The sizes of the inventory groups, each with the time from which they apply."""

# The key of each inventory group in the hourly prices, and in the arguments of `estimate`
_KEYS = {"client_lambdafs": "lambdafs", "client_hopsfs": "hopsfs", "namenode_hopsfs": "hopsfs_namenode"}


def cost_so_far(history: SizeHistory, prices: Mapping[str, float], now: float) -> float:
    """Return the cost since the first entry. The price `deployment` includes the VMs of that entry."""
    first = history[0][1]
    ends = [*(time for time, _sizes in history[1:]), now]
    usd = 0.0
    for (begin, sizes), end in zip(history, ends, strict=True):
        added = sum((sizes[group] - first[group]) * prices.get(key, 0) for group, key in _KEYS.items())
        usd += (prices["deployment"] + added) * (end - begin) / 3600
    return usd


def progress(
    definition: Definition, results: Sequence[Result], run: Run, error: str, sizes: Mapping[str, int]
) -> tuple[str, int]:
    """Return the line for a run that has ended, and the number of runs that are left.

    Args:
        definition: that of the experiment.
        results: those of all runs so far.
        run: an entry of the plan.
        error: why it has no result, or an empty string.
        sizes: those of the inventory groups before the experiment.
    """
    plan, labels = plan_of(definition, results), run["labels"]
    if labels.get("repetition"):
        title = f"run {plan['done'] + bool(error)} of {plan['total']}"
    else:
        title = "warm-up" if "repetition" in labels else "preparation"
    present = {key: sizes[group] for group, key in _KEYS.items()}
    seconds = estimate(_without_finished_steps(plan, labels), results, present, labels["system"])["seconds"]
    left = f"about {format_duration(math.ceil(seconds / 60) * 60)} left" if plan["left"] else "no run left"
    outcome = f"invalid ({error})" if error else _outcome(run, results)
    return f"{definition['name']}, {title}: {_point(definition, labels)}: {outcome}; {left}", plan["left"]


def _series_key(labels: Mapping[str, Any], *ignored: str) -> str:
    return key_of({**labels, **dict.fromkeys(("repetition", *ignored))})


def _point(definition: Definition, labels: Mapping[str, Any]) -> str:
    parts = [labels["system"], labels["benchmark"]]
    key = _series_key(labels)
    if same := next((run for run in all_measurements(definition) if _series_key(run["labels"]) == key), None):
        value = same["axis_value"]
        parts += [f"clients {labels['clients']}", *[f"{same['axis']} {value}"] * (value is not None)]
    return ", ".join([*parts, *[f"repetition {labels.get('repetition')}"] * bool(labels.get("repetition"))])


def _outcome(run: Run, results: Sequence[Result]) -> str:
    if "repetition" not in run["labels"]:
        return "done"
    result = successes(results).get(key_of(run["labels"]))
    row = row_of(run, result, None) if result else None
    return f"{row.throughput_ops_per_s:,.1f} operations/s, valid" if row else "invalid (no throughput was stored)"


def _without_finished_steps(plan: Mapping[str, Any], labels: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the plan without the reconfiguration and the warm-ups that a run with these labels has behind it."""
    part = plan["systems"][labels["system"]]
    if not part["sizes"]:
        return plan
    first, *later = part["sizes"]
    of_point = ("benchmark", "settings")
    is_same_point = _series_key(first["runs"][0]["labels"], *of_point) == _series_key(labels, *of_point)
    runs = [
        run for run in first["runs"] if run["labels"]["repetition"] or _series_key(run["labels"]) != _series_key(labels)
    ]
    sizes = [{**first, "runs": runs, "reconfigure": first["reconfigure"] and not is_same_point}, *later]
    return {**plan, "systems": {**plan["systems"], labels["system"]: {**part, "sizes": sizes}}}
