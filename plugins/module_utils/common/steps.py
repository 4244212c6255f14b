# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of a role's plan, which both its tasks and its shortcut for an unchanged deployment read."""

from __future__ import annotations

import os
from collections.abc import Mapping


def is_forced() -> bool:
    """Whether a test makes each step pending whose task is idempotent, to find a plan that overlooks a change."""
    return os.environ.get("LAMBDAFS_FORCE_STEPS") == "1"


def or_forced(is_pending: bool) -> bool:
    """Whether a step is pending or forced, for a condition in YAML."""
    return is_pending or is_forced()


def hosts_by_step(steps_by_host: Mapping[str, Mapping[str, object]]) -> dict[str, list[str]]:
    """Return for each step the hosts on which it is pending, in their given order."""
    result: dict[str, list[str]] = {}
    for host, steps in steps_by_host.items():
        for step, is_pending in steps.items():
            result.setdefault(step, []).extend([host] if is_pending else [])
    return result
