# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The report after a failed deployment: what is billed, what it costs, and what to run next."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Mapping
from typing import Any

from ansible import constants
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..module_utils.aws.account import Account, AwsCallError
from ..module_utils.aws.costs import Charge, charges_of, costs_of
from ..module_utils.aws.deployment.kinds import KINDS_BY_NAME, Owner, Resources
from ..module_utils.aws.deployment.listing import list_kind
from ..module_utils.aws.deployment.services import with_support
from ..module_utils.aws.prices import Prices
from ..module_utils.status.page import table
from .aws_environment import profile_problem
from .next_commands import next_commands

try:
    from botocore.exceptions import BotoCoreError, ClientError
except ImportError:
    HAS_BOTOCORE = False  # preflight reports it
else:
    HAS_BOTOCORE = True

_BILLED_KINDS = (
    "instances",
    "volumes",
    "elastic_ips",
    "nat_gateways",
    "eks_clusters",
    "eks_nodegroups",
    "load_balancers",
    "kubernetes_volumes",
)


def _list_billed(owner: Owner) -> Resources:
    """List the kinds sequentially, because Python cannot start threads while it exits."""
    account = Account(owner.region, os.environ.get("AWS_URL"), {})
    clients = {KINDS_BY_NAME[name].service: account.client(KINDS_BY_NAME[name].service) for name in _BILLED_KINDS}
    resources = {name: list_kind(clients, KINDS_BY_NAME[name], owner) for name in _BILLED_KINDS}
    if resources["eks_clusters"]:
        resources["eks_clusters"] = with_support(clients["eks"], resources["eks_clusters"])
    return resources


def _contents(charges: list[Charge], tier: str) -> str:
    amounts: Counter[str] = Counter()
    for charge in charges:
        if charge.tier == tier:
            amounts["GiB EBS" if charge.kind == "volumes" else f"x {charge.label}"] += int(charge.amount)
    return ", ".join(f"{amount} {what}" for what, amount in amounts.items())


def billed_lines(resources: Resources, owner: Owner, prices: Prices) -> list[str]:
    """What is billed, by tier; no lines if nothing is."""
    charges = [charge for charge in charges_of(resources) if charge.amount]
    if not charges:
        return []
    costs = costs_of(charges, owner.region, prices)
    rows = [(tier["name"], f"${tier['per_hour']:.3f}", _contents(charges, tier["name"])) for tier in costs["tiers"]]
    return [
        f"The run did not finish. Deployment {owner['Cluster']} in {owner.region} still costs "
        f"${costs['per_hour']:.2f} per hour (${24 * costs['per_hour']:.2f} per day), based on {costs['source']}:",
        *table(rows),
        *([f"  Not included, because the price is unknown: {', '.join(costs['unknown'])}"] if costs["unknown"] else []),
    ]


def failure_report(
    deployment: Mapping[str, str], prices: Prices, passed_preflight: bool, options: Mapping[str, Any]
) -> list[str]:
    """The lines of the report; none if nothing is billed.

    Args:
        deployment: its cluster_name, project, region and eks_cluster_name.
        prices: what _aws_prices_info returned in the run.
        passed_preflight: whether the run may have created anything. If not, a failed query repeats the run's own error.
        options: the parsed command line.
    """
    if not HAS_BOTOCORE or profile_problem(os.environ):
        return []
    owner = Owner(*(str(deployment[key]) for key in ("cluster_name", "project", "region", "eks_cluster_name")))
    try:
        lines = billed_lines(_list_billed(owner), owner, prices)
    except (AnsibleAWSError, BotoCoreError, ClientError, AwsCallError) as error:
        if not passed_preflight:
            return []
        lines = [
            f"The run did not finish. Deployment {owner['Cluster']} in {owner.region} may still be running and billed;"
            f" its resources could not be listed: {error}"
        ]
    if not lines:
        return []
    return [*lines, "", *next_commands(options, os.environ, constants.DEFAULT_HOST_LIST, owner["Cluster"])]
