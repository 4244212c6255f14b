# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The shared steps that create, update or delete a cluster, a node group or an add-on."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..common.aws_calls import LISTING_TIMEOUT, Call, Item, delete
from ..common.aws_modules import Read, Result, create
from ..common.aws_resources import has_tags
from .common import apply, wait_for, wait_until_active, wait_until_gone, wait_until_settled
from .stop_plan import UNRECOVERABLE


@dataclass(frozen=True)
class Resource:
    """One EKS resource, with the behavior that is specific to its kind.

    create_call, delete_call: the names of boto3's methods.
    title: the name of the resource in messages.
    address: the arguments that name it in every call.
    owner: the arguments, besides the update's id, by which DescribeUpdate finds an update of it.
    describe: reads it.
    settings: its settings that can be compared.
    wanted: its desired settings, given the current resource.
    creation: the arguments that create it.
    changes: the calls that bring the current resource to the desired state.
    removal: further arguments of its deletion.
    check: raises AnsibleAWSError if a wait for the resource, as it is now, would be in vain.
    """

    create_call: str
    delete_call: str
    title: str
    address: Mapping[str, str]
    owner: Mapping[str, str]
    describe: Read
    settings: Callable[[Item | None], dict[str, Any]]
    wanted: Callable[[Item | None], dict[str, Any]]
    creation: Callable[[], dict[str, Any]]
    changes: Callable[[Item], list[Call]]
    removal: Mapping[str, Any] = field(default_factory=dict)
    check: Callable[[Item], None] | None = None

    def watch(self) -> Item | None:
        """Read and check the resource during a wait."""
        found = self.describe()
        if found and self.check:
            self.check(found)
        return found


def ensure(client: Any, resource: Resource, params: Mapping[str, Any], check_mode: bool) -> Result:
    """Sync a resource with the module's parameters, or in check mode report what would change."""
    if params["state"] == "absent":
        return _remove(client, resource, params, check_mode)
    timeout = params["wait_timeout"]
    found = resource.describe()
    if found and found["status"] in UNRECOVERABLE and (owner := params.get("replace_failed")):
        if not has_tags(found, owner):
            raise AnsibleAWSError(
                f"{resource.title} is {found['status']} and lacks the tags {dict(owner)}; expected one that may be "
                "replaced; delete it if it is yours, and run again"
            )
        _remove(client, resource, {**params, "wait": True}, check_mode)
        found = None
    if found and found["status"] == "DELETING" and not check_mode:
        wait_until_gone(resource.title, resource.describe, timeout)
        found = None
    before, after = resource.settings(found), resource.wanted(found)
    calls = resource.changes(found) if found else []
    if not check_mode:
        if found is None:
            create(client, resource.create_call, resource.creation(), resource.describe)
        elif any(one.update for one in calls):
            wait_until_settled(resource.title, resource.watch, timeout)
        apply(client, calls, resource.owner, timeout, params["wait"])
        if params["wait"]:
            found = wait_until_active(resource.title, resource.watch, timeout)
        elif calls or found is None:
            found = wait_for(resource.title, resource.describe, bool, "EKS to list it", LISTING_TIMEOUT)
    return Result(bool(calls) or not before, found, before, after)


def _remove(client: Any, resource: Resource, params: Mapping[str, Any], check_mode: bool) -> Result:
    found = resource.describe()
    needs_deletion = found is not None and found["status"] != "DELETING"
    if found and not check_mode:
        if needs_deletion:
            delete(client, resource.delete_call, **resource.address, **resource.removal)
        if params["wait"]:
            wait_until_gone(resource.title, resource.describe, params["wait_timeout"])
    return Result(needs_deletion, None, resource.settings(found), {})
