# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides from an Auto Scaling group's activities whether to keep waiting for its instances. Makes no AWS calls."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from itertools import takewhile
from typing import Any

from .aws_shortage import reported_shortage

Activity = Mapping[str, Any]

MAX_ACTIVITIES = 20
FAILED = ("Failed", "Cancelled")
# Time for Auto Scaling to try another Availability Zone, or to use a group's new launch template
_GRACE = timedelta(seconds=30)
# Time for another attempt. A new resource may still be unknown, or another group may be releasing its vCPUs
_RETRY = timedelta(seconds=120)
_SHORTAGE = re.compile(r"sufficient \S+ capacity|no Spot capacity|UnfulfillableCapacity|SpotMaxPriceTooLow")
# What EC2 refuses until a person acts, with what to do
_LASTING = {
    "quota for maximum Fleet Requests": "open a case with AWS Support to raise that quota",
    "account is currently blocked": "open a case with AWS Support",
    "region is being validated": "wait for AWS's email about the validation",
    "not eligible for Free Tier": "use an account on the Paid plan",
    "InvalidKMSKey": "let Auto Scaling use the default EBS key (see docs/aws.md)",
}


def status_message(activity: Activity) -> str:
    """Return AWS's words about an activity, on one line."""
    return " ".join(activity.get("StatusMessage", "").split())


def lasting_failure(activities: Sequence[Activity], started: datetime, now: datetime) -> str:
    """Return AWS's words if a group's latest launch has failed and more waiting is unlikely to help.

    Args:
        activities: the latest MAX_ACTIVITIES of DescribeScalingActivities, the newest first.
        started: when the wait began. Failures from long before that may have been fixed.
        now: the current time.
    """
    failures = list(takewhile(lambda one: one["StatusCode"] in FAILED, activities))
    if not failures or failures[0]["StartTime"] <= started - _GRACE:
        return ""
    text = status_message(failures[0])
    if _advice(text) and failures[0]["StartTime"] >= started:
        return text
    patience = _GRACE if _advice(text) or _SHORTAGE.search(text) else _RETRY
    # A full page may lack the first failure
    first = started if len(failures) >= MAX_ACTIVITIES else max(started, failures[-1]["StartTime"])
    return text if now - first >= patience else ""


def can_pass(text: str) -> bool:
    """Whether the cause in AWS's words can end without a person's action."""
    return not _advice(text)


def launch_problem(text: str, tags: Mapping[str, str], is_spot: bool = False) -> str:
    """Return the message for AWS's words about a failed launch of a group with these tags."""
    if is_spot and can_pass(text):
        return (
            f'EC2 does not launch its Spot Instances ("{text}"), expected Spot capacity and quota for them: run again '
            "later, or set lambdafs_spot to false for On-Demand Instances"
        )
    return reported_shortage(text, tags) or (
        f'EC2 refuses its instances ("{text}"), expected them to launch: {_advice(text) or "fix the cause"}, and run '
        "again"
    )


def _advice(text: str) -> str:
    return next((advice for words, advice in _LASTING.items() if words in text), "")
