# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Prepares the result of aws_deployment_teardown in check mode for the teardown role. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

_SLOW_STAGES = ("groups", "machines")


def teardown_plan(found: Mapping[str, Any], identity: Mapping[str, Any], timeout: int | str) -> dict[str, Any]:
    """Return the `overview` lines, the stages in `batches` with the slow ones first, `has_eks` and `has_deadline`.

    Args:
        found: the result of aws_deployment_teardown in check mode.
        identity: the result of _deployment_identity.
        timeout: seconds per stage.
    """
    resources, stages, deployment = found["plan"], found["stages"], identity["text"]
    overview = [
        f"No resources have the tags of {deployment}",
        f"It was last seen there, according to {identity['directory']}, so it has been deleted"
        if identity["was_seen"]
        else f"{identity['directory']} has no record of where it was last seen. If it still exists, it is in another "
        "region or account",
    ]
    if resources:
        kept = {one["id"] for one in found["kept"]}
        overview = [
            f"{len(resources)} resources have the tags of {deployment}",
            *(f"  {resource['text']}" for resource in resources if resource["id"] not in kept),
            f"Stages (each waits up to {timeout} s until AWS no longer lists its resources)",
            *(f"  {stage['name']}: {stage['text']}" for stage in stages),
            *(f"Not deleted, because it lacks the tags: Elastic IP {one}" for one in found["untagged_addresses"]),
            *(
                f"Not deleted, because it lacks the tags: load balancer {one}"
                for one in found["untagged_load_balancers"]
            ),
            *(f"Not deleted, because somebody else uses it: {one['text']}" for one in found["kept"]),
        ]
    slow = [stage for stage in stages if stage["name"] in _SLOW_STAGES]
    fast = [stage for stage in stages if stage["name"] not in _SLOW_STAGES]
    return {
        "overview": overview,
        "batches": [batch for batch in (slow, fast) if batch],
        "has_eks": any(resource["kind"] == "eks_clusters" for resource in resources),
        "has_deadline": any(one["kind"] == "iam_roles" and one["id"].endswith("-deadline") for one in resources),
    }
