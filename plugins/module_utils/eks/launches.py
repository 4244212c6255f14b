# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads from its Auto Scaling group why a node group gets no instances. EKS reports that only after half an hour."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from functools import cached_property
from typing import Any

from ..common.advice import delete_node_group
from ..common.aws_calls import code_of, response_or_error
from ..common.launch_failures import MAX_ACTIVITIES, Activity, lasting_failure, launch_problem
from .health import Answer


class Launches:
    """Reads the launch attempts of node groups during one wait. Groups are given as eks_nodegroup_info lists them.

    Args:
        connect: returns the boto3 client of a service. It is not called until a group's activities are needed.
    """

    def __init__(self, connect: Callable[[str], Any]) -> None:
        self._connect = connect
        self.started = datetime.now(UTC)

    @cached_property
    def _client(self) -> Any:
        return self._connect("autoscaling")

    def activities(self, group: Answer) -> list[Activity]:
        """Return the latest activities of the group's Auto Scaling group, the newest first.

        Raises AnsibleAWSError unless the Auto Scaling group is merely unknown yet, or may not be read.
        """
        for one in group.get("resources", {}).get("auto_scaling_groups", []):
            request = {"AutoScalingGroupName": one["name"], "MaxRecords": MAX_ACTIVITIES}
            answer = response_or_error(self._client, "describe_scaling_activities", request)
            if isinstance(answer, dict):
                return list(answer["Activities"])
            if code_of(answer) not in ("ValidationError", "AccessDenied"):
                raise answer
        return []

    def refusal(self, group: Answer, activities: Sequence[Activity]) -> str:
        """Return the message if EC2 keeps refusing the group's instances, or else an empty string."""
        if group["status"] == "UPDATING":  # earlier failures are ignored, because the update may lower the count
            activities = [one for one in activities if one["StartTime"] >= self.started]
        text = lasting_failure(activities, self.started, datetime.now(UTC))
        return text and (
            f"node group {group['nodegroup_name']} is {group['status']} and lacks nodes: "
            f"{launch_problem(text, group.get('tags') or {})}. For another instance type, or for another count while "
            f"the group is CREATING, first delete it, which stops its pods: {delete_node_group(group['nodegroup_arn'])}"
        )
