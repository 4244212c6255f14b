# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The result of the module aws_deployment_info."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._instance_stores import with_instance_stores
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import KIND_NAMES
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing import (
    connect,
    list_resources,
    owner_of,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.services import with_support


def deployment_info(task: Any) -> dict[str, Any]:
    """List the resources for a module or an AwsTask.

    Raises:
        AnsibleAWSError: a kind cannot be listed.
    """
    kinds = task.params["kinds"] or list(KIND_NAMES)
    clients = connect(task, kinds)
    resources = list_resources(clients, kinds, owner_of(task))
    if task.params["eks_support"] and resources.get("eks_clusters"):
        resources["eks_clusters"] = with_support(clients["eks"], resources["eks_clusters"])
    if task.params["instance_stores"] and resources.get("instances"):
        resources["instances"] = with_instance_stores(clients["ec2"], resources["instances"])
    return {"changed": False, "resources": resources, "total": sum(map(len, resources.values()))}
