# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the IAM role and the state machine of a deployment's deadline."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.tagging import boto3_tag_list_to_ansible_dict

from ..aws.deployment.listing import owner_of
from ..aws.deployment.services import clusters
from ..aws.iam.policies import partition_of
from ..aws.iam.roles import describe_role
from ..common.aws_calls import Item, call, code_of
from ..common.aws_resources import has_tags
from .target import Target

DURATION_TAG = "StopAfter"
"""The role remembers the duration, because the operator's policy of every release may read roles."""


def is_denied(error: AnsibleAWSError) -> bool:
    """Whether a request has failed for lack of a permission."""
    return code_of(error).startswith("AccessDenied")


class Resources:
    """Sends each request when it is first needed, so a deployment without a deadline costs one.

    Args:
        task: the module _deadline.
    """

    def __init__(self, task: Any) -> None:
        self._task = task
        project, cluster, eks_cluster = (task.params[name] for name in ("project", "cluster_name", "eks_cluster_name"))
        self._names = Target(project, cluster, eks_cluster, partition_of(task.region), task.region)

    @cached_property
    def iam(self) -> Any:
        return self._task.client("iam")

    @cached_property
    def states(self) -> Any:
        return self._task.client("stepfunctions")

    @cached_property
    def target(self) -> Target:
        """An existing EKS cluster wins over the setting, which a playbook that does not use EKS may lack."""
        account = call(self._task.client("sts"), "get_caller_identity")["Account"]
        name = self._names.eks_cluster
        existing = [one["name"] for one in clusters(self._task.client("eks"), owner_of(self._task))] if name else []
        return replace(self._names, account=account, eks_cluster=existing[0] if len(existing) == 1 else name)

    @cached_property
    def role(self) -> Item | None:
        """The role of that name, whoever owns it."""
        return describe_role(self.iam, self._names.role_name)

    @property
    def has_own_role(self) -> bool:
        return self.role is not None and self.role["path"] == self._names.role_path

    @property
    def remembered(self) -> str:
        """The duration that an earlier run has set, or an empty string."""
        return str(self.role["tags"].get(DURATION_TAG, "")) if self.role and self.has_own_role else ""

    def machine(self) -> Item | None:
        """The state machine of that name with its tags, whoever owns it."""
        try:
            found = call(self.states, "describe_state_machine", stateMachineArn=self.target.machine_arn)
            tags = call(self.states, "list_tags_for_resource", resourceArn=self.target.machine_arn).get("tags", [])
        except AnsibleAWSError as error:
            if code_of(error) in ("StateMachineDoesNotExist", "ResourceNotFound"):
                return None
            raise
        return {**found, "tags": boto3_tag_list_to_ansible_dict(tags)}

    def has_own_machine(self) -> bool:
        found = self.machine()
        return found is not None and found["status"] == "ACTIVE" and has_tags(found, self.target.tags)
