# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The teardown order of a cluster: converts resources to steps, and steps to text.

Makes no AWS calls.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from ..deployment.kinds import KINDS_BY_NAME, Resource, Resources

# The order of deletion: the kinds of resources in each stage. A stage deletes its kinds in parallel
STAGES: Mapping[str, tuple[str, ...]] = {
    "groups": ("auto_scaling_groups", "eks_nodegroups", "key_pairs"),
    "machines": ("instances", "nat_gateways", "eks_clusters", "eks_addons", "eks_access_entries", "launch_templates"),
    # Load balancers follow the EKS cluster, because Kubernetes would recreate them
    "balancers": ("load_balancers",),
    "attachments": (
        "volumes",
        "kubernetes_volumes",
        "elastic_ips",
        "network_interfaces",
        "kubernetes_network_interfaces",
        "guardduty_endpoints",
        "subnet_reservations",
    ),
    # IAM follows the billed resources, because a certificate stays in use for minutes after its load balancer is gone
    "identities": ("oidc_providers", "instance_profiles", "iam_roles", "server_certificates"),
    "routing": (
        "route_tables",
        "security_groups",
        "kubernetes_security_groups",
        "guardduty_security_groups",
        "internet_gateways",
    ),
    "subnets": ("subnets",),
    # The log group is last, because EKS recreates it while the control plane still writes logs
    "vpcs": ("vpcs", "log_groups"),
}

VERBS: Mapping[str, str] = {
    "elastic_ips": "release",
    "instances": "terminate",
    "internet_gateways": "detach and delete",
    "route_tables": "disassociate and delete",
}


@dataclass(frozen=True)
class Step:
    """One resource and the action taken on it.

    stage: the stage that deletes it.
    kind: its kind, a key of KINDS_BY_NAME.
    resource: the resource as the listing returns it.
    goes_with: identifier of our resource that it is deleted with, or empty.
    is_kept: whether it stays because somebody else uses it.
    """

    stage: str
    kind: str
    resource: Resource
    goes_with: str
    is_kept: bool = False

    @property
    def action(self) -> str:
        """What is done to the resource, as a verb."""
        return f"goes with {self.goes_with}" if self.goes_with else self.verb

    @property
    def verb(self) -> str:
        """The same, whether or not it is deleted with another resource."""
        return "keep" if self.is_kept else VERBS.get(self.kind, "delete")

    def as_dict(self) -> dict[str, str]:
        """Return the step as a module returns it."""
        subject = describe(self.kind, self.resource)
        return {
            "stage": self.stage,
            "action": self.action,
            "kind": self.kind,
            "id": self.resource["id"],
            "name": self.resource["name"],
            "text": f"{subject} is deleted with {self.goes_with}" if self.goes_with else f"{self.action} {subject}",
        }


def describe(kind: str, resource: Resource) -> str:
    """Describe a resource for the user: kind, identifier, name and state."""
    identifier = resource["name"] if resource["id"].startswith("arn:") else resource["id"]
    details = [text for text in (resource["name"], resource.get("state")) if text and text != identifier]
    shown = f" ({', '.join(details)})" if details else ""
    return f"{KINDS_BY_NAME[kind].label} {identifier}{shown}"


def implicit_deletions(resources: Resources) -> dict[str, str]:
    """Map each resource that AWS deletes together with another of ours to that resource's identifier.

    Volumes and interfaces with delete-on-termination are deleted with their instance, the main route table and default
    security group with their VPC, and add-ons and access entries with their EKS cluster.
    """
    vpcs = {vpc["id"] for vpc in resources.get("vpcs", [])}
    taken: dict[str, str] = {}
    for instance in resources.get("instances", []):
        volumes = [mapping.get("ebs", {}) for mapping in instance.get("block_device_mappings", [])]
        taken |= {volume["volume_id"]: instance["id"] for volume in volumes if volume.get("delete_on_termination")}
        taken |= {
            interface["network_interface_id"]: instance["id"]
            for interface in instance.get("network_interfaces", [])
            if interface.get("attachment", {}).get("delete_on_termination")
        }
    taken |= {
        part["id"]: f"EKS cluster {part['cluster_name']}"
        for kind in ("eks_addons", "eks_access_entries")
        for part in resources.get(kind, [])
    }
    taken |= {
        table["id"]: table["vpc_id"]
        for table in resources.get("route_tables", [])
        if table["vpc_id"] in vpcs and any(association.get("main") for association in table.get("associations", []))
    }
    return taken | {
        group["id"]: group["vpc_id"]
        for group in resources.get("security_groups", [])
        if group["group_name"] == "default" and group.get("vpc_id") in vpcs
    }


def plan_removal(resources: Resources, stages: Iterable[str] = tuple(STAGES)) -> list[Step]:
    """Return the steps that delete the resources, in dependency order."""
    wanted = set(stages)
    taken = implicit_deletions(resources)
    return [
        Step(stage, kind, resource, taken.get(resource["id"], ""))
        for stage, kinds in STAGES.items()
        if stage in wanted
        for kind in kinds
        for resource in resources.get(kind, [])
    ]


def summarize(steps: Iterable[Step]) -> list[dict[str, str]]:
    """Return one entry per stage, in order, with its name and a summary of its deletions."""
    counts: dict[str, Counter[tuple[str, str]]] = {}
    for step in steps:
        counts.setdefault(step.stage, Counter())[step.verb, step.kind] += 1
    return [
        {"name": stage, "text": ", ".join(count_text(*key, number) for key, number in counter.items())}
        for stage, counter in counts.items()
    ]


def count_text(verb: str, kind: str, number: int) -> str:
    """Describe the action on a number of resources of a kind."""
    row = KINDS_BY_NAME[kind]
    return f"{verb} {number} {row.label if number == 1 else row.plural}"


def lines_of(resources: Iterable[tuple[str, Resource]]) -> str:
    """Return one line for each pair of kind and resource, for a diff; empty when there is none."""
    return "".join(f"{line}\n" for line in sorted(describe(kind, resource) for kind, resource in resources))


def untagged_addresses(resources: Resources) -> list[str]:
    """List the Elastic IPs that our NAT gateways use but that lack the cluster's tags.

    The result is empty unless both kinds were listed.
    """
    if "elastic_ips" not in resources:
        return []
    ours = {address["id"] for address in resources["elastic_ips"]}
    used = [
        (gateway["id"], address)
        for gateway in resources.get("nat_gateways", [])
        for address in gateway.get("nat_gateway_addresses", [])
    ]
    return [
        f"{address['allocation_id']} ({address.get('public_ip', 'no address')}) of NAT gateway {gateway}"
        for gateway, address in used
        if address.get("allocation_id") and address["allocation_id"] not in ours
    ]
