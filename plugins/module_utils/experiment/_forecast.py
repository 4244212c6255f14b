# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The line that announces the remaining runs of an experiment."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any


def forecast(experiment: Mapping[str, Any], hourly_usd: float | None) -> str:
    """Describe a result of `experiment_info`. `hourly_usd` is the deployment's own cost, or None without AWS."""
    plan, estimate = experiment["plan"], experiment["estimate"]
    line = (
        f"{experiment['definition']['name']}: {plan['left']} of {plan['total']} runs are left, plus {plan['warmups']} "
        f"warm-ups and {plan['preparations']} preparations; about {math.ceil(estimate['seconds'] / 60)} minutes"
    )
    if not estimate["measured"]:
        line += " (a guess until the first runs have finished)"
    if hourly_usd is not None:
        cost = hourly_usd * estimate["seconds"] / 3600 + estimate["client_usd"]
        line += f"; about ${cost:.2f}, including the ${hourly_usd:.2f} an hour that the deployment costs anyway"
    return line
