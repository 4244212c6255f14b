# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The hourly cost of a deployment per tier, from its existing resources or from its settings."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from ..common.merging import merged
from ..common.spot import is_spot
from ..common.tiers import OTHER_TITLE, SCALED, TITLES, title_of
from ..eks.nodegroup import recorded_disk_size
from ..eks.warnings import surcharge_note
from .prices import SPOT, Prices, price_of, shipped_prices

Resource = Mapping[str, Any]
Resources = Mapping[str, Sequence[Resource]]

NETWORK = "network"
EKS = "EKS"
HOURS_OF_A_MONTH = 730
# States in which an instance is billed. Its volumes are billed in every state
CHARGED = frozenset({"pending", "running"})
NODE_TAG = "eks:nodegroup-name"
# The volume type of nodes, with or without a launch template
NODE_VOLUME = "gp3"
FREE_IOPS = 3000
SERVICES = ("nat_gateway", "eks_cluster", "load_balancer", "eks_extended_support")
_SPOT_PRICES = "the current Spot prices of the most expensive Availability Zone"
_SPOT_LIMITS = "On-Demand prices as the upper limit for Spot Instances"
LABELS: Mapping[str, str] = {
    "nat_gateway": "NAT gateway",
    "load_balancer": "load balancer",
    "public_address": "public IPv4 address",
    "eks_cluster": "EKS control plane",
    "eks_extended_support": "EKS extended support",
}


@dataclass(frozen=True)
class Charge:
    """A billed item: `amount` instances of type `name`, GiB of volume type `name`, or units."""

    tier: str
    kind: str
    amount: float
    name: str = ""

    @property
    def label(self) -> str:
        """The display name."""
        suffix = {"volumes": " volumes", SPOT: " (Spot)"}.get(self.kind, "")
        return f"{self.name}{suffix}" if self.name else LABELS[self.kind]

    @property
    def outlasts_stop(self) -> bool:
        """Whether it is billed for a stopped deployment. Clients and EKS nodes are terminated with their volumes."""
        is_terminated = self.tier.startswith(f"{EKS} ") or any(self.tier == tier.title for tier in SCALED)
        return not is_terminated if self.kind == "volumes" else self.kind in SERVICES or self.tier == NETWORK


def aws_costs(resources: Resources, region: str, prices: Prices | None = None) -> dict[str, Any]:
    """Return the hourly cost of the resources.

    Args:
        resources: what aws_deployment_info lists; kinds that are missing count as empty.
        region: the AWS region.
        prices: the result of _aws_prices_info. Missing prices are taken from the built-in list.
    """
    surcharge = costs_of([Charge(EKS, "eks_extended_support", 1)], region, prices)["stopped_per_month"]
    notes = (
        surcharge_note(cluster.get("version", ""), datetime.fromisoformat(end), datetime.now(UTC), surcharge)
        for cluster in resources.get("eks_clusters", [])
        if (end := cluster.get("end_of_standard_support"))
    )
    return {**costs_of(charges_of(resources), region, prices), "notes": [note for note in notes if note]}


def aws_planned_costs(tiers: Iterable[Mapping[str, Any]], region: str, prices: Prices | None = None) -> dict[str, Any]:
    """Return the hourly cost of the requested instances and services.

    Args:
        tiers: dicts with `name`, and any of `count` (of VMs, 1 by default), `instance_type`, `spot`, `volume_gib`
            and `public_address` of each VM, `nat_gateways`, `eks_clusters`, `eks_extended_supports` and
            `load_balancers`.
        region: the AWS region.
        prices: as for aws_costs.
    """
    charges = []
    for tier in tiers:
        name, count = tier["name"], int(tier.get("count", 1))
        market = SPOT if tier.get("spot") else "instances"
        charges += [
            Charge(name, market, count if tier.get("instance_type") else 0, tier.get("instance_type", "")),
            Charge(name, "volumes", count * int(tier.get("volume_gib", 0)), NODE_VOLUME),
            Charge(name, "public_address", count * int(tier.get("public_address", 0))),
            *(Charge(name, kind, int(tier.get(f"{kind}s", 0))) for kind in SERVICES),
        ]
    return costs_of(charges, region, prices)


def costs_of(charges: Iterable[Charge], region: str, prices: Prices | None) -> dict[str, Any]:
    """Return the total and per-tier sums of the charges, and the items without a known price."""
    shipped = shipped_prices()
    requested = {kind: price for kind, price in (prices or {}).items() if price}
    known = merged(shipped["regions"].get(region, {}), requested)
    tiers: dict[str, float] = {}
    unknown: dict[str, None] = {}
    stopped = 0.0
    spot_notes: dict[str, None] = {}
    for charge in charges:
        if not charge.amount:
            continue
        price = price_of(known, charge.kind, charge.name)
        if charge.kind == SPOT:
            spot_notes[_SPOT_PRICES if price else _SPOT_LIMITS] = None
            price = price or price_of(known, "instances", charge.name)
        if price is None:
            unknown[f"{charge.label} of {charge.tier}"] = None
            tiers.setdefault(charge.tier, 0.0)
        else:
            hourly = price / HOURS_OF_A_MONTH if charge.kind == "volumes" else price
            tiers[charge.tier] = tiers.get(charge.tier, 0.0) + charge.amount * hourly
            stopped += charge.amount * hourly if charge.outlasts_stop else 0.0
    source = "AWS's price list" if requested.keys() - {SPOT} else f"the collection's price list of {shipped['date']}"
    return {
        "region": region,
        "currency": "USD",
        "per_hour": round(sum(tiers.values()), 4),
        "stopped_per_month": round(stopped * HOURS_OF_A_MONTH, 2),
        "tiers": [{"name": name, "per_hour": round(cost, 4)} for name, cost in tiers.items()],
        "unknown": list(unknown),
        "source": ", and ".join([source, *spot_notes]),
    }


def charges_of(resources: Resources) -> list[Charge]:
    """Return the charges for the resources of a deployment, in tier order."""
    instances = [vm for vm in resources.get("instances", []) if NODE_TAG not in vm["tags"]]
    # Elastic IPs are billed separately, whichever resource uses them
    kept = {address.get("public_ip", "") for address in resources.get("elastic_ips", [])}
    charges = [charge for vm in instances for charge in vm_charges(vm, kept)]
    charges += volume_charges(resources, {vm["id"]: title_of(vm["tags"]) for vm in instances})
    charges += [Charge(NETWORK, "public_address", len(resources.get("elastic_ips", [])))]
    charges += [Charge(NETWORK, "nat_gateway", len(resources.get("nat_gateways", [])))]
    charges += [Charge(EKS, "eks_cluster", len(resources.get("eks_clusters", [])))]
    charges += [
        Charge(EKS, "eks_extended_support", 1)
        for cluster in resources.get("eks_clusters", [])
        if (end := cluster.get("end_of_standard_support")) and datetime.fromisoformat(end) <= datetime.now(UTC)
    ]
    for group in resources.get("eks_nodegroups", []):
        charges += node_charges(group)
    charges += [Charge(EKS, "load_balancer", len(resources.get("load_balancers", [])))]
    order = [*TITLES.values(), OTHER_TITLE]
    return sorted(charges, key=lambda charge: order.index(charge.tier) if charge.tier in order else len(order))


def vm_charges(vm: Resource, kept: set[str]) -> list[Charge]:
    """Return the charges of an instance without its volumes. A stopped instance has none."""
    if vm["state"] not in CHARGED:
        return []
    address = vm.get("public_ip_address", "")
    return [
        Charge(title_of(vm["tags"]), SPOT if is_spot(vm) else "instances", 1, vm["instance_type"]),
        Charge(title_of(vm["tags"]), "public_address", int(bool(address) and address not in kept)),
    ]


def volume_charges(resources: Resources, tiers: Mapping[str, str]) -> list[Charge]:
    """Return the volumes, each once, with the tier of the VM that it is attached to."""
    kubernetes = resources.get("kubernetes_volumes", [])
    volumes = {volume["id"]: volume for volume in [*resources.get("volumes", []), *kubernetes]}
    claimed = {volume["id"] for volume in kubernetes}
    charges = []
    for name, volume in volumes.items():
        machine = next((place["instance_id"] for place in volume.get("attachments", []) if "instance_id" in place), "")
        tier = EKS if name in claimed else tiers.get(machine) or title_of(volume["tags"])
        kind = volume.get("volume_type", "")
        charges.append(Charge(tier, "volumes", volume["size"], kind))
        if kind == "gp3" and volume.get("iops", 0) > FREE_IOPS:
            charges.append(Charge(tier, "volumes", 1, f"IOPS beyond {FREE_IOPS} of gp3"))
    return charges


def node_charges(group: Resource) -> list[Charge]:
    """Return the charges for the desired nodes of an EKS node group and their volumes."""
    tier, count = f"{EKS} {group['name']}", group["scaling_config"]["desired_size"]
    return [
        Charge(tier, "instances", count, next(iter(group.get("instance_types") or []), "unknown type")),
        Charge(tier, "volumes", count * (group.get("disk_size") or recorded_disk_size(group) or 0), NODE_VOLUME),
    ]
