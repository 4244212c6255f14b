# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Modifies EBS volumes, and finds out when to retry one that EC2 cannot modify yet."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ...common.aws_calls import call, code_of

_BUSY, _RATE_EXCEEDED = "IncorrectModificationState", "VolumeModificationRateExceeded"
# For a modification without progress to extrapolate; AWS gives this figure for a volume of 1 TiB
_TYPICAL_DURATION = timedelta(hours=6)


def expected_end(modification: Mapping[str, Any], now: datetime) -> datetime:
    """When a running modification, as DescribeVolumesModifications returns it, will probably be complete."""
    started: datetime = modification["StartTime"]
    progress: int = modification.get("Progress", 0)
    return started + (now - started) * 100 / progress if progress else now + _TYPICAL_DURATION


def modify_volumes(task: Any) -> dict[str, Any]:
    """The result of the module _ec2_volumes.

    Raises:
        AnsibleAWSError: EC2 rejects a modification for another reason than its time.
    """
    volumes, deferred = task.params["volumes"], {}
    ec2 = task.client("ec2")
    for volume in [] if task.check_mode else volumes:
        changes = {key.capitalize(): value for key, value in volume["changes"].items()}
        try:
            call(ec2, "modify_volume", VolumeId=volume["id"], **changes)
        except AnsibleAWSError as error:
            found = f"the {volume['name']} ({volume['id']})"
            if code_of(error) not in (_BUSY, _RATE_EXCEEDED):
                settings = ", ".join(volume["present"])
                raise AnsibleAWSError(f"Could not modify {found}: {error}. Fix the cause, or {settings}.") from None
            deferred[volume["id"]] = f"EC2 cannot modify {found} yet. {_time_to_retry(ec2, volume['id'], error)}"
    modified = [f"{one['name']}: {one['changes']}\n" for one in volumes if one["id"] not in deferred]
    return {"changed": bool(modified), "deferred": deferred, "diff": {"prepared": "".join(modified)}}


def _time_to_retry(ec2: Any, volume_id: str, error: AnsibleAWSError) -> str:
    if code_of(error) == _RATE_EXCEEDED:  # only this message has the time: EC2 lists just the latest modification
        return str(error.exception.response["Error"]["Message"])
    latest = call(ec2, "describe_volumes_modifications", VolumeIds=[volume_id])["VolumesModifications"][-1]
    end = expected_end(latest, datetime.now(UTC))
    return f"Its last modification is at {latest.get('Progress', 0)} %: retry at about {end:%Y-%m-%d %H:%M} UTC."
