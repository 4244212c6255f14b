# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Gives every resource of a deployment the tags of `lambdafs_tags`, and removes those that the setting has lost."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..aws.deployment.kinds import tags_of
from ..aws.deployment.own_group import own_group
from ..aws.request_advice import request_advice
from ..aws.tags.plan import record_changes, removed_tags, updated, user_tags
from ..common.aws_calls import MISSING, call, code_of
from ..scaling.groups import latest_versions
from .listing import Listing, Tagged
from .requests import EC2, Tags

_DENIALS = ("AccessDenied", "UnauthorizedOperation")
_NEW_POLICY = "update the operator's policy with the one that playbooks/iam_policy.yml generates, and run site.yml"


def sync_tags(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_tags.

    Raises:
        AnsibleAWSError: a request fails for another reason than a missing permission.
    """
    ec2 = task.client("ec2")
    group = own_group(ec2, task.params, may_be_new=not task.check_mode)
    if group is None:
        return {"changed": False}
    tags = user_tags(task.params["tags"])
    removed = removed_tags(group["tags"], tags)
    listing, sync = Listing(task), _Sync(task, tags, removed)
    for label, source in listing.sources().items():
        try:
            for resource in source():
                sync.apply(label, resource)
        except AnsibleAWSError as error:
            if not code_of(error).startswith(_DENIALS):
                raise
            sync.unread[label] = error
    if removed and not (task.check_mode or sync.denied or sync.unread):
        # EKS keeps the launch template of a node group, whose next nodes thus get a removed tag again
        names = [*tags, *_launched_with(ec2, listing).intersection(removed)]
        if record := record_changes(group["tags"], names):
            request = EC2.tag(group["id"], record)
            call(ec2, request.operation, **request.arguments)
    return sync.result()


def _launched_with(ec2: Any, listing: Listing) -> set[str]:
    """The names of the tags that the deployment's launch templates give to new instances and volumes."""
    latest = latest_versions({"ec2": ec2})
    templates = (latest.get(one["id"], {}) for one in listing.resources("launch_templates"))
    specifications = (one for data in templates for one in data.get("TagSpecifications", []))
    return {name for one in specifications if one["ResourceType"] in ("instance", "volume") for name in tags_of(one)}


class _Sync:
    """Changes resources, and collects the outcome.

    Attributes:
        denied: the error for each resource that the caller may not change.
        unread: the error for each kind of resource that the caller may not read.
    """

    def __init__(self, task: Any, tags: Tags, removed: Collection[str]) -> None:
        self._task, self._tags, self._removed = task, tags, removed
        self._clients: dict[str, Any] = {}
        self._diff: dict[str, dict[str, Tags]] = {"before": {}, "after": {}}
        self.denied: dict[str, AnsibleAWSError] = {}
        self.unread: dict[str, AnsibleAWSError] = {}

    def apply(self, label: str, resource: Tagged) -> None:
        """Update the tags of one resource."""
        names = {*self._tags, *self._removed}.difference(resource.reserved)
        before, after = (
            {name: value for name, value in tags.items() if name in names}
            for tags in (resource.tags, updated(resource.tags, self._tags, self._removed))
        )
        if before == after:
            return
        title = f"{label} {resource.identifier}"
        try:
            if not self._task.check_mode:
                self._write(resource, before, after)
        except AnsibleAWSError as error:
            code = code_of(error)
            if code.startswith(_DENIALS):
                self.denied[title] = error
            elif code not in MISSING and "NotFound" not in code:  # deleted since it was listed
                raise
        else:
            self._diff["before"][title], self._diff["after"][title] = before, after

    def _write(self, resource: Tagged, before: Tags, after: Tags) -> None:
        """Sets tags first, which the policies of earlier releases allow."""
        api = resource.api
        if api.service not in self._clients:
            self._clients[api.service] = self._task.client(api.service)
        changed = {name: value for name, value in after.items() if before.get(name) != value}
        obsolete = [name for name in before if name not in after]
        requests = [api.tag(resource.identifier, changed)] * bool(changed)
        for request in requests + [api.untag(resource.identifier, obsolete)] * bool(obsolete):
            call(self._clients[api.service], request.operation, **request.arguments)

    def result(self) -> dict[str, Any]:
        """Tags that cannot be read are only an error if one has to be removed."""
        result: dict[str, Any] = {"changed": bool(self._diff["after"]), "diff": self._diff}
        errors = self.denied or self.unread
        if not errors:
            return result
        title, error = next(iter(errors.items()))
        action = f"change the tags of {title}" if self.denied else f"read the tags of any {title}"
        more = f", and {len(errors) - 1} more" if len(errors) > 1 else ""
        text = (
            f"Not allowed to {action}{more} ({error}); expected permission to apply lambdafs_tags: "
            f"{request_advice(error, _NEW_POLICY)}"
        )
        return result | ({"failed": True, "msg": text} if self.denied or self._removed else {"warnings": [text]})
