# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The deadline on the status page. Makes no AWS calls."""

from __future__ import annotations

from datetime import UTC, datetime

from ..settings.duration import format_duration
from .timer import Timer


def report(stop_after: str, timer: Timer | None, now: datetime) -> dict[str, str]:
    """Return the `state`, the duration `stop_after`, the `time` of the deadline, and a `text`."""
    state, text = _describe(stop_after, timer, now)
    time = timer.deadline.astimezone(UTC).isoformat(timespec="seconds") if timer else ""
    return {"state": state, "stop_after": stop_after, "time": time, "text": text}


def _describe(stop_after: str, timer: Timer | None, now: datetime) -> tuple[str, str]:
    if not stop_after:
        return "off", "none; set lambdafs_stop_after to stop the deployment automatically"
    if timer is None or timer.status == "ABORTED":
        return "unarmed", f"lambdafs_stop_after is {stop_after}, but no timer is running; run site.yml to start one"
    time = f"{timer.deadline.astimezone(UTC):%Y-%m-%d %H:%M} UTC"
    if timer.status == "SUCCEEDED":
        return "stopped", f"stopped the deployment at {time}; start.yml starts it again"
    if timer.status != "RUNNING":
        return "failed", f"the stop at {time} failed, so instances may still be billed; run stop.yml. {timer.cause}"
    if timer.deadline <= now:
        return "stopping", f"passed at {time}; the deployment is being stopped"
    left = format_duration(max(1, int((timer.deadline - now).total_seconds()) // 60) * 60)
    return "armed", f"stops the deployment at {time}, in {left} (lambdafs_stop_after is {stop_after})"
