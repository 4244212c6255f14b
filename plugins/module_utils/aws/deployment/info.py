# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The result of the module aws_deployment_info."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ...common.aws_calls import call
from ...common.aws_resources import user_subnet_ids
from ...common.polling import poll_problems
from .instance_stores import with_instance_stores
from .kinds import KIND_NAMES, KINDS_BY_NAME, Owner, Resource, Resources, to_resource
from .listing import Clients, connect, list_kind, list_resources, owner_of
from .services import with_support

_EXPECTED_TIMEOUT = 120


def deployment_info(task: Any) -> dict[str, Any]:
    """List the resources for a module.

    Raises:
        AnsibleAWSError: a kind cannot be listed, or an expected resource is not.
    """
    kinds = task.params["kinds"] or list(KIND_NAMES)
    clients = connect(task, kinds)
    resources, unlisted = await_listed(
        lambda: list_resources(clients, kinds, owner_of(task)), task.params["expected_ids"], _EXPECTED_TIMEOUT
    )
    if unlisted:
        raise AnsibleAWSError(
            f"AWS has not listed {', '.join(unlisted)} with the deployment's tags for {_EXPECTED_TIMEOUT} s; expected "
            "what this run has created: repeat this command, which creates it again if it was deleted"
        )
    if resources.get("subnets") == [] and task.params["user_subnets"]:
        resources["subnets"] = _user_subnets(clients, owner_of(task))
    if task.params["eks_support"] and resources.get("eks_clusters"):
        resources["eks_clusters"] = with_support(clients["eks"], resources["eks_clusters"])
    if task.params["instance_stores"] and resources.get("instances"):
        resources["instances"] = with_instance_stores(clients["ec2"], resources["instances"])
    return {"changed": False, "resources": resources, "total": sum(map(len, resources.values()))}


def await_listed(
    read: Callable[[], Resources], ids: list[str], timeout: float, interval: float = 3
) -> tuple[Resources, list[str]]:
    """Read until all IDs have been listed, or until the timeout; return the resources and the missing IDs.

    EC2 may omit a resource that it has listed before, so each kind keeps its latest listing with the most of the IDs.
    """
    kept: Resources = {}

    def read_and_keep() -> Resources:
        for kind, found in read().items():
            if len(_unlisted(ids, {kind: found})) <= len(_unlisted(ids, {kind: kept.get(kind, [])})):
                kept[kind] = found
        return kept

    return poll_problems(read_and_keep, lambda found: _unlisted(ids, found), timeout, interval)


def _user_subnets(clients: Clients, owner: Owner) -> list[Resource]:
    ids = user_subnet_ids(list_kind(clients, KINDS_BY_NAME["security_groups"], owner))
    found = call(clients["ec2"], "describe_subnets", SubnetIds=ids)["Subnets"] if ids else []
    return [to_resource(KINDS_BY_NAME["subnets"], item) | {"is_external": True} for item in found]


def _unlisted(ids: list[str], resources: Resources) -> list[str]:
    return sorted(set(ids) - {one["id"] for found in resources.values() for one in found})
