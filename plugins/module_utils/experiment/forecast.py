# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The cost of the remaining runs of an experiment, and the line that announces them."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

from ..settings.duration import parse_duration


def with_client_usd(estimate: Mapping[str, Any], hourly_prices: Mapping[str, Any]) -> dict[str, Any]:
    """An estimate of a plan, with the cost of its additional VMs."""
    costs = (hours * float(hourly_prices.get(group, 0)) for group, hours in estimate["client_hours"].items())
    return {**estimate, "client_usd": sum(costs)}


def estimated_usd(estimate: Mapping[str, Any], hourly_usd: float) -> float:
    """The cost of a result of `with_client_usd`, including the deployment's own."""
    return float(hourly_usd * estimate["seconds"] / 3600 + estimate["client_usd"])


def experiment_forecast(
    experiment: Mapping[str, Any], hourly_usd: float | None, stop_after: str = "", moves_deadline: bool = True
) -> str:
    """Describe a result of `_experiment_info`.

    Args:
        experiment: that result.
        hourly_usd: the deployment's own cost, or None without AWS.
        stop_after: the duration of the deployment's deadline, if it has one.
        moves_deadline: whether this run moves the deadline.
    """
    plan, estimate = experiment["plan"], experiment["estimate"]
    line = (
        f"{experiment['definition']['name']}: {plan['left']} of {plan['total']} runs are left, plus {plan['warmups']} "
        f"warm-ups and {plan['preparations']} preparations; about {math.ceil(estimate['seconds'] / 60)} minutes"
    )
    if not estimate["measured"]:
        line += " (a guess until the first runs have finished)"
    if hourly_usd is not None:
        cost = estimated_usd(estimate, hourly_usd)
        line += f"; about ${cost:.2f}, including the ${hourly_usd:.2f} an hour that the deployment costs anyway"
        line += f". {_afterwards(hourly_usd, stop_after, moves_deadline)}"
    return line


def _afterwards(hourly_usd: float, stop_after: str, moves_deadline: bool) -> str:
    seconds = parse_duration(stop_after)
    if not seconds:
        return (
            f"Afterwards it keeps running, for ${24 * hourly_usd:.2f} a day: set lambdafs_stop_after to stop it "
            "automatically"
        )
    if not moves_deadline:
        return "deadline_extend is false, so the deadline of lambdafs_stop_after can stop it during the experiment"
    return (
        f"It stops {stop_after} after the experiment has ended or failed (lambdafs_stop_after), which adds "
        f"${hourly_usd * seconds / 3600:.2f}"
    )
