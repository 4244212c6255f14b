# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pure checks of lambdafs_spot: its vCPU quota, its service-linked role, and VMs that were launched without it."""

from __future__ import annotations

from collections.abc import Sequence

from ...common.tiers import SCALED
from ..iam.permissions import Simulation
from .preflight import Answer, Tier, has_cluster_tag, quota_request

SPOT_VCPU_QUOTA = "L-34B43A08"
SPOT_ROLE = "AWSServiceRoleForEC2Spot"
_SERVICE = "spot.amazonaws.com"
_COMPONENTS = {tier.group: tier.component for tier in SCALED}


def kept_instances(tier: Tier, running: Sequence[Answer], cluster_name: str) -> list[Answer]:
    """Return the instances of an Auto Scaling group that stay although the tier has another purchase option now."""
    component = {"Key": "Component", "Value": _COMPONENTS.get(tier.name)}
    found = [
        instance
        for instance in running
        if has_cluster_tag(instance, cluster_name)
        and component in instance["Tags"]
        and (instance.get("InstanceLifecycle") == "spot") != tier.spot
    ]
    return found[: tier.count]


def kept_warning(tier: Tier, kept: Sequence[Answer]) -> str | None:
    """Return the warning for the result of kept_instances, or None."""
    if not kept:
        return None
    return (
        f"{tier.name} has {'On-Demand' if tier.spot else 'Spot'} Instances ({len(kept)}), although lambdafs_spot is "
        f"{str(tier.spot).lower()}; running VMs are kept; to replace them, run playbooks/scale.yml with "
        f'-e \'{{"aws_scaling_refresh": ["{tier.name}"]}}\''
    )


def spot_vcpu_problem(quota: float, running: int, asked: int, region: str) -> str | None:
    """Return the message for an insufficient Spot quota, or None."""
    if running + asked <= quota:
        return None
    return (
        f"the account's quota is {quota:g} vCPUs of standard Spot Instances, other instances use {running} and this "
        f"cluster needs {asked}; expected {running + asked} or more; set lambdafs_spot to false, or request a higher "
        f"quota and wait for its approval: {quota_request(SPOT_VCPU_QUOTA, running + asked, region)}"
    )


def role_creation(partition: str, account_id: str, region: str) -> Simulation:
    """Return the simulation of creating Spot's service-linked role."""
    role = f"arn:{partition}:iam::{account_id}:role/aws-service-role/{_SERVICE}/{SPOT_ROLE}"
    context = {"iam:AWSServiceName": _SERVICE, "aws:RequestedRegion": region}
    return Simulation(role, ["iam:CreateServiceLinkedRole"], context)


def role_warning(principal: str) -> str:
    """Return the warning for a role that is missing. It is no problem, because Auto Scaling may create it too."""
    return (
        f"Spot Instances need the service-linked role {SPOT_ROLE}, which was not found, and which {principal} may not "
        "create; if their launch fails, update the policy with playbooks/iam_policy.yml, or have an administrator "
        f"run: aws iam create-service-linked-role --aws-service-name {_SERVICE}"
    )
