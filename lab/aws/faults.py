"""Conditions of a real account that the lab's user switches on, with comma-separated lists in Parameter Store."""

from __future__ import annotations

from moto.core import DEFAULT_ACCOUNT_ID
from moto.ssm.models import ssm_backends

SHORTAGES = "/lab/shortages"
"""Each TYPE:ZONE for which EC2 has no capacity."""
SPOT_SHORTAGES = "/lab/spot-shortages"
"""Each TYPE:ZONE for which EC2 has no Spot capacity."""
NODE_REFUSAL = "/lab/node-refusal"
"""The words with which EC2 refuses new EKS nodes. Only the activities of their Auto Scaling group have them."""
JOIN_DELAY = "/lab/join-delay"
"""The seconds until a new EKS node joins its cluster. Its node group is ACTIVE before that."""
QUOTAS = "/lab/quotas"
"""Each CODE:VALUE of an EC2 quota that differs from the lab's."""
LISTING_DELAY = "/lab/listing-delay"
"""The seconds until EC2 finds a new instance by its ID. Filters take twice as long."""
STALE_LISTINGS = "/lab/stale-listings"
"""Actions such as DescribeSubnets. Two of three requests that filter by the tag Cluster find nothing."""
CONDITIONAL_ACTIONS = "/lab/conditional-actions"
"""Actions that a service control policy allows only under a condition, which real requests meet."""
LOAD_BALANCERS = "/lab/load-balancers"
"""With `refused`, the account may not create load balancers, as many new ones."""
PUBLIC_ACCESS = "/lab/block-public-access"
"""The mode of VPC Block Public Access in every region, optionally followed by `not-allowed` to forbid exclusions."""
EXCLUSIONS = "/lab/public-access-exclusions"
"""Each ID:MODE or ID:MODE:STATE of a VPC or subnet that is excluded from it."""


def listed(name: str) -> list[str]:
    """The entries of one of these parameters in us-east-1."""
    parameter = ssm_backends[DEFAULT_ACCOUNT_ID]["us-east-1"].get_parameter(name)
    return [entry.strip() for entry in parameter.value.split(",")] if parameter else []
