# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the lines that announce a run of an experiment, and report it with the time left and the cost so far."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from itertools import dropwhile
from typing import Any

from ..common.java_value import as_text
from ..common.tiers import SCALED
from ..settings.duration import format_duration
from .axis import axis_of
from .plan import Definition, Run, estimate, plan_of
from .report import row_of
from .results import Result, key_of, successes
from .variants import JAR, JVM_OPTIONS, PROPERTIES, SOFTWARE

SizeHistory = Sequence[tuple[float, Mapping[str, int]]]
"""The sizes of the inventory groups, each with the time from which they apply."""

# The key of each inventory group in the hourly prices, and in the arguments of `estimate`
_KEYS = {"client_lambdafs": "lambdafs", "client_hopsfs": "hopsfs", "namenode_hopsfs": "hopsfs_namenode"}
_DIGITS = 12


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
    present = {key: sizes[group] for group, key in _KEYS.items()}
    seconds = estimate(_without_finished_steps(plan, labels), results, present, labels["system"])["seconds"]
    left = f"about {format_duration(math.ceil(seconds / 60) * 60)} left" if plan["left"] else "no run left"
    outcome = f"invalid ({error})" if error else _outcome(run, results)
    title = _title(run, plan["done"] + bool(error), plan["total"])
    return f"{definition['name']}, {title}: {_point(definition, run)}: {outcome}; {left}", plan["left"]


def announcement(definition: Definition, results: Sequence[Result], run: Run) -> str:
    """Return the line for a run that starts, with what is changed for it."""
    plan, changes = plan_of(definition, results), run.get("changes", {})
    steps = []
    if run.get("configures"):
        files = {SOFTWARE: changes.get(SOFTWARE, {}).get("hadoop"), JAR: changes.get(JAR)}
        applied = [f"{key} {checksum[:_DIGITS]}" for key, checksum in files.items() if checksum]
        applied += [*changes.get(JVM_OPTIONS, ()), *(f"{name}={as_text(one)}" for name, one in run[PROPERTIES].items())]
        steps += [f"applying {', '.join(applied) or 'the deployed build'}"] if applied or run["variant"] else []
    steps += ["restarting the NameNodes"] if run.get("starts_cold") else []
    line = f"{definition['name']}, {_title(run, plan['done'] + 1, plan['total'])} starts: {_point(definition, run)}"
    return "; ".join([line, *steps])


def point_announcement(definition: Definition, point: Mapping[str, Any], sizes: Mapping[str, int]) -> str:
    """Return the line for the changes before a point's runs. `sizes` are those of the groups that must change."""
    titles = {tier.group: tier.title for tier in SCALED}
    steps = [f"scaling to {count} {titles[group]}" for group, count in sizes.items()]
    if point["changes_release"]:
        values = ", ".join(f"{name}={as_text(value)}" for name, value in point["variables"].items())
        steps.append(f"restarting OpenWhisk with {values or 'the limits of this point'}")
    return f"{definition['name']}, next point: {'; '.join(steps)}"


def _title(run: Run, number: int, total: int) -> str:
    if run["labels"].get("repetition"):
        return f"run {number} of {total}"
    return "warm-up" if "repetition" in run["labels"] else "preparation"


def _point(definition: Definition, run: Run) -> str:
    labels = run["labels"]
    parts = [labels["system"], definition.get("builds", {}).get(labels.get("build"), {}).get("label")]
    parts = [*(parts if run.get("variant") else parts[:1]), labels["benchmark"]]
    if "clients" in labels:
        value = run["axis_value"]
        parts += [f"clients {labels['clients']}", value is not None and f"{axis_of(definition)[0]} {value}"]
    return ", ".join(filter(None, [*parts, labels.get("repetition") and f"repetition {labels['repetition']}"]))


def _outcome(run: Run, results: Sequence[Result]) -> str:
    if "repetition" not in run["labels"]:
        return "done"
    result = successes(results).get(key_of(run["labels"]))
    row = row_of(run, result, None) if result else None
    return f"{row.throughput_ops_per_s:,.1f} operations/s, valid" if row else "invalid (no throughput was stored)"


def _without_finished_steps(plan: Mapping[str, Any], labels: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the plan without the reconfiguration and the warm-ups that a run with these labels has behind it."""
    part = plan["systems"][labels["system"]]
    if not part["sizes"] or "repetition" not in labels:
        return plan
    first, *later = part["sizes"]
    runs = first["runs"]
    is_same_point = all(runs[0]["labels"][key] == labels[key] for key in ("clients", "deployment"))
    if not labels["repetition"]:
        runs = list(dropwhile(lambda run: not run["labels"]["repetition"], runs))
    sizes = [{**first, "runs": runs, "changes_release": first["changes_release"] and not is_same_point}, *later]
    return {**plan, "systems": {**plan["systems"], labels["system"]: {**part, "sizes": sizes}}}
