# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists a cluster's AWS resources, with one paginated call per kind and several kinds in parallel."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from threading import Lock
from types import SimpleNamespace
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule
from ansible_collections.amazon.aws.plugins.module_utils.tagging import ansible_dict_to_tag_filter_dict
from ansible_collections.amazon.aws.plugins.module_utils.transformation import ansible_dict_to_boto3_filter_list

from ...common.aws_calls import read_pages, retried
from ...common.aws_resources import user_subnet_ids, vm_groups
from .kinds import KINDS_BY_NAME, Kind, Owner, Resource, Resources, belongs_to, items_of, to_resources
from .services import LISTERS, is_foreign

Clients = Mapping[str, Any]
THREADS = 8
_GUARDDUTY_TAGS = {"GuardDutyManaged": "true"}
_IN_NETWORK = ("load_balancers", "kubernetes_security_groups", "kubernetes_network_interfaces")


def connect(module: AnsibleAWSModule, kinds: Iterable[str]) -> Clients:
    """Return one boto3 client for each service that lists the kinds."""
    rows = [KINDS_BY_NAME[name] for name in kinds]
    services = sorted({*(row.service for row in rows), *(one for row in rows if row.mark for one in ("ec2", "eks"))})
    return {service: module.client(service) for service in services}


def owner_of(module: AnsibleAWSModule) -> Owner:
    """Return the owner of the resources that a module manages."""
    params = module.params
    return Owner(params["cluster_name"], params["project"], module.region or "", params["eks_cluster_name"])


def list_items(clients: Clients, kind: Kind, filters: Mapping[str, str]) -> list[dict[str, Any]]:
    """Return the items of one kind that match the filters, in the format of the API.

    Raises AnsibleAWSError, which names the kind, when it cannot be listed.
    """
    purpose = f"list the {kind.plural} with {dict(filters)}"
    arguments = {kind.filter_parameter: ansible_dict_to_boto3_filter_list(filters)}
    pages = retried(read_pages, purpose)(clients[kind.service], kind.operation, arguments)
    return [item for page in pages for item in items_of(page, kind.path)]


def list_kind(clients: Clients, kind: Kind, owner: Owner) -> list[Resource]:
    """Return the owner's resources of one kind.

    Raises AnsibleAWSError, which names the kind, when it cannot be listed.
    """
    if kind.name.startswith("guardduty_"):
        return _list_guardduty(clients, kind, owner)
    tags = owner.tags_of(kind)
    if kind.mark and (not tags or is_foreign(clients["eks"], owner)):
        return []
    if kind.name in LISTERS:
        items = _list_unfiltered(clients, kind, owner)
    else:
        items = list_items(clients, kind, ansible_dict_to_tag_filter_dict(tags))
    found = to_resources(kind, items, tags)
    if kind.mark and found:
        subnets = list_kind(clients, KINDS_BY_NAME["subnets"], owner)
        if not subnets and kind.name in _IN_NETWORK:
            groups = list_kind(clients, KINDS_BY_NAME["security_groups"], owner)
            return [one for one in found if _is_proven_in_user_subnets(one, owner, groups)]
        return [one for one in found if _is_created_for(one, owner, subnets)]
    return found


def _list_unfiltered(clients: Clients, kind: Kind, owner: Owner) -> list[dict[str, Any]]:
    purpose = f"list the {kind.plural} of cluster {owner['Cluster']}"
    return list(retried(LISTERS[kind.name], purpose)(clients[kind.service], owner))


def _list_guardduty(clients: Clients, kind: Kind, owner: Owner) -> list[Resource]:
    """What GuardDuty added to the owner's VPCs. It keeps monitoring a VPC that has someone else's subnet."""
    found: list[Resource] = []
    for vpc in list_kind(clients, KINDS_BY_NAME["vpcs"], owner):
        within = {"vpc-id": vpc["id"]}
        subnets = list_items(clients, KINDS_BY_NAME["subnets"], within)
        if len(to_resources(KINDS_BY_NAME["subnets"], subnets, owner)) == len(subnets):
            found += to_resources(kind, list_items(clients, kind, within), _GUARDDUTY_TAGS)
    return found


def _is_created_for(resource: Resource, owner: Owner, subnets: list[Resource]) -> bool:
    """Whether Kubernetes created a resource for this deployment, and not for an earlier EKS cluster of the same name.

    Volumes have the deployment's tags, and network resources are in its subnets. A log group has only its name.
    """
    if "volume_id" in resource:
        return belongs_to(resource, owner)
    if used := resource.get("subnets") or resource.get("subnet_id"):
        return any(subnet["id"] in used for subnet in subnets)
    return "vpc_id" not in resource or any(subnet["vpc_id"] == resource["vpc_id"] for subnet in subnets)


def _is_proven_in_user_subnets(resource: Resource, owner: Owner, groups: list[Resource]) -> bool:
    """The same where the place proves nothing, because the subnets are shared with others.

    OpenWhisk's load balancer, its group and the nodes' group have the deployment's tags. Until the last has them, it is
    the group of EKS that the VMs' group admits. A network interface is a member of one of these groups.
    """
    if belongs_to(resource, owner):
        return True
    has_tagged_nodes = any("aws:eks:cluster-name" in group["tags"] for group in groups)
    admitted = {
        pair["group_id"]
        for group in ([] if has_tagged_nodes else vm_groups(groups))
        for rule in group["ip_permissions"]
        for pair in rule.get("user_id_group_pairs", [])
    }
    if "network_interface_id" in resource:
        own = admitted | {group["id"] for group in groups}
        return any(group["group_id"] in own for group in resource.get("groups", []))
    return resource["id"] in admitted and resource["tags"].get("aws:eks:cluster-name") == owner.eks_cluster


def unproven_load_balancers(clients: Clients, owner: Owner, groups: list[Resource]) -> list[str]:
    """Return the names of the load balancers in the user's VPC that have the EKS cluster's tag, but not the owner's.

    They belong to a Service that someone has added to the cluster, or to an earlier cluster of the same name.
    """
    kind, vpcs = KINDS_BY_NAME["load_balancers"], {group["vpc_id"] for group in groups if user_subnet_ids([group])}
    if not (vpcs and owner.eks_cluster) or is_foreign(clients["eks"], owner):
        return []
    found = to_resources(kind, _list_unfiltered(clients, kind, owner), owner.tags_of(kind))
    return [one["id"] for one in found if one.get("vpc_id") in vpcs and not belongs_to(one, owner)]


class CachingClient:
    """A caching client. Each request is sent once, even if several kinds need it, such as EKS clusters or subnets."""

    def __init__(self, client: Any) -> None:
        self._client = client
        self._locks: dict[str, Lock] = {}
        self._responses: dict[str, Any] = {}

    def __getattr__(self, operation: str) -> Callable[..., Any]:
        return self._once(operation, getattr(self._client, operation))

    def can_paginate(self, operation: str) -> bool:
        """Whether an operation is paginated."""
        return bool(self._client.can_paginate(operation))

    def get_paginator(self, operation: str) -> Any:
        """Return a caching paginator."""
        pages = self._client.get_paginator(operation)
        return SimpleNamespace(paginate=self._once(f"pages of {operation}", lambda **given: [*pages.paginate(**given)]))

    def _once(self, name: str, call: Callable[..., Any]) -> Callable[..., Any]:
        def query(**arguments: Any) -> Any:
            request = repr((name, arguments))
            with self._locks.setdefault(request, Lock()):
                if request not in self._responses:
                    self._responses[request] = call(**arguments)
            return self._responses[request]

        return query


def list_resources(clients: Clients, kinds: Iterable[str], owner: Owner) -> Resources:
    """Return the owner's resources by kind.

    Raises AnsibleAWSError when a kind cannot be listed.
    """
    names = list(kinds)
    clients = {service: CachingClient(client) for service, client in clients.items()}
    with ThreadPoolExecutor(max_workers=THREADS) as pool:
        found = pool.map(lambda name: list_kind(clients, KINDS_BY_NAME[name], owner), names)
        return dict(zip(names, found, strict=True))
