# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds out whether a deployment exists, and if not, which others its region has."""

from __future__ import annotations

from collections import Counter
from typing import Any

from ...common.aws_resources import vm_groups
from ...common.tiers import TITLES
from ...eks.nodes import NODE_COMPONENTS
from .kinds import KIND_NAMES, KINDS_BY_NAME, Owner, to_resource
from .listing import Clients, connect, list_items, list_resources, owner_of


def search_deployment(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_search.

    Raises:
        AnsibleAWSError: AWS cannot be queried.
    """
    owner, clients = owner_of(task), connect(task, KIND_NAMES)
    if any(list_resources(clients, KIND_NAMES, owner).values()):
        return {"changed": False}
    others = _running_instances(clients)
    message = _message(owner, others)
    if task.params["required"]:
        return {"changed": False, "failed": True, "msg": message}
    return {"changed": False, "warnings": [message] if others else []}


def _running_instances(clients: Clients) -> dict[tuple[str, str], int]:
    """The number of running instances of each deployment in the region, by its name and project."""
    groups, instances = (
        [to_resource(kind, item) for item in list_items(clients, kind, {"tag-key": "Cluster"})]
        for kind in (KINDS_BY_NAME["security_groups"], KINDS_BY_NAME["instances"])
    )
    running: Counter[tuple[str, str]] = Counter()
    for resource in (
        *vm_groups(groups),
        *(one for one in instances if one["tags"].get("Component") in {*TITLES, *NODE_COMPONENTS}),
    ):
        if (project := resource["tags"].get("Project")) and resource.get("state") != "terminated":
            running[resource["tags"]["Cluster"], project] += resource.get("state") in ("pending", "running")
    return running


def _message(owner: Owner, others: dict[tuple[str, str], int]) -> str:
    missing = f"Found no deployment {owner['Cluster']} (project {owner['Project']}) in {owner.region}"
    if not others:
        return (
            f"{missing}, and no other one there; expected one that site.yml has created. If it exists, it is in "
            "another region or account: correct lambdafs_region or the credentials"
        )
    listed = "; ".join(
        f"{name} with {count} running instance{'' if count == 1 else 's'} (-e lambdafs_cluster_name={name}"
        f"{'' if project == owner['Project'] else f' -e lambdafs_project={project}'})"
        for (name, project), count in sorted(others.items())
    )
    return (
        f"{missing}. That region has {listed}. If one of them is yours, correct your settings or add its options; "
        "otherwise check lambdafs_region and the credentials"
    )
