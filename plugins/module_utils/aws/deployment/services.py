# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists the cluster's resources that cannot be filtered by tag: in EKS, IAM, load balancers and subnets.

Every function returns items in the format of the API, with Tags in the EC2 format. Children of our resources and
resources under our IAM path are also ours, and get the owner's tags here.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.tagging import (
    ansible_dict_to_boto3_tag_list,
    ansible_dict_to_tag_filter_dict,
    boto3_tag_list_to_ansible_dict,
)
from ansible_collections.amazon.aws.plugins.module_utils.transformation import ansible_dict_to_boto3_filter_list

from ...common.aws_calls import answer_or_none, call, describe_all, list_all, retried
from ...common.consistency import each_existing
from ...eks.access_entry import describe_entry
from ...eks.addon import describe_addon
from ...eks.cluster import describe_cluster
from ...eks.nodegroup import describe_nodegroup
from ..iam.oidc_provider import provider_arns
from .kinds import KINDS_BY_NAME, Owner, items_of

Item = dict[str, Any]
Describe = Callable[[Any, str, str], "Item | None"]
# Maximum number of load balancers per DescribeTags request
TAGS_AT_ONCE = 20


def with_tags(item: Item, tags: Mapping[str, str]) -> Item:
    """Return an item with its own and the given tags, in the EC2 format."""
    own = item.get("tags") or {}
    bare = {key: value for key, value in item.items() if key != "tags"}
    return {**bare, "Tags": ansible_dict_to_boto3_tag_list({**own, **tags})}


def clusters(client: Any, owner: Owner) -> list[Item]:
    """Return the EKS clusters that carry the owner's tags."""
    found = describe_all(lambda name: describe_cluster(client, name), list_all(client, "list_clusters", "clusters"))
    return [with_tags(item, {}) for item in found if owner.items() <= (item.get("tags") or {}).items()]


def with_support(client: Any, found: Iterable[Item]) -> list[Item]:
    """Return EKS clusters with the time at which standard support of their version ends, where AWS reports it."""
    ends = {
        item["clusterVersion"]: item["endOfStandardSupportDate"].isoformat()
        for item in list_all(client, "describe_cluster_versions", "clusterVersions", includeAll=True)
        if "endOfStandardSupportDate" in item
    }
    return [{**cluster, "end_of_standard_support": ends.get(cluster["version"], "")} for cluster in found]


def _adopted(item: Item, owner: Owner) -> Item:
    return with_tags({**item, "isTagged": owner.items() <= (item.get("tags") or {}).items()}, owner)


def inside(client: Any, owner: Owner, operation: str, key: str, describe: Describe) -> list[Item]:
    """Return the resources of one kind in the owner's EKS clusters, regardless of who created them.

    Each gets the owner's tags, and `isTagged` says whether it has them in AWS.
    """
    return [
        _adopted(item, owner)
        for cluster in clusters(client, owner)
        for item in describe_all(
            lambda name, cluster=cluster["name"]: describe(client, cluster, name),  # type: ignore[misc]
            list_all(client, operation, key, clusterName=cluster["name"]),
        )
    ]


def nodegroups(client: Any, owner: Owner) -> list[Item]:
    """Return the node groups of the owner's EKS clusters."""
    return inside(client, owner, "list_nodegroups", "nodegroups", describe_nodegroup)


def addons(client: Any, owner: Owner) -> list[Item]:
    """Return the add-ons of the owner's EKS clusters."""
    return inside(client, owner, "list_addons", "addons", describe_addon)


def access_entries(client: Any, owner: Owner) -> list[Item]:
    """Return the access entries of the owner's EKS clusters. Clusters in CONFIG_MAP mode have none."""
    with_entries = [
        cluster["name"]
        for cluster in clusters(client, owner)
        if cluster.get("accessConfig", {}).get("authenticationMode") != "CONFIG_MAP"
    ]
    return [
        _adopted(item, owner)
        for cluster in with_entries
        for item in describe_all(
            lambda principal, cluster=cluster: describe_entry(client, cluster, principal),  # type: ignore[misc]
            list_all(client, "list_access_entries", "accessEntries", clusterName=cluster),
        )
    ]


def oidc_providers(client: Any, owner: Owner) -> list[Item]:
    """Return the OIDC providers that carry the owner's tags and name the region."""
    wanted = {**owner, "Region": owner.region}

    def describe(arn: str) -> Item | None:
        found = answer_or_none(client, "get_open_id_connect_provider", OpenIDConnectProviderArn=arn)
        return found and {"Arn": arn, **found}

    found = describe_all(describe, provider_arns(client))
    return [item for item in found if wanted.items() <= boto3_tag_list_to_ansible_dict(item.get("Tags", [])).items()]


def below_path(client: Any, owner: Owner, kind: str) -> list[Item]:
    """Return the owner's IAM resources of one kind."""
    row = KINDS_BY_NAME[kind]
    pages = client.get_paginator(row.operation).paginate(PathPrefix=owner.path)
    found = [item for page in pages for item in items_of(page, row.path)]
    return [with_tags(item, owner) for item in found if item["Path"] == owner.path]


def roles(client: Any, owner: Owner) -> list[Item]:
    """Return the owner's roles, each with the attachments that must be removed before deletion."""

    def with_holds(role: Item) -> Item:
        name = {"RoleName": role["RoleName"]}
        attached = call(client, "list_attached_role_policies", **name)["AttachedPolicies"]
        inline = call(client, "list_role_policies", **name)["PolicyNames"]
        profiles = call(client, "list_instance_profiles_for_role", **name)["InstanceProfiles"]
        return {
            **role,
            "AttachedPolicies": attached,
            "InlinePolicies": inline,
            "InstanceProfiles": [profile["InstanceProfileName"] for profile in profiles],
            "InstanceProfileArns": [profile["Arn"] for profile in profiles],
        }

    return each_existing(with_holds, below_path(client, owner, "iam_roles"))


def load_balancers(client: Any, owner: Owner) -> list[Item]:
    """Return the Classic Load Balancers that have the tag of the owner's EKS cluster."""
    kind = KINDS_BY_NAME["load_balancers"]
    pages = client.get_paginator(kind.operation).paginate()
    found = {item["LoadBalancerName"]: item for page in pages for item in items_of(page, kind.path)}

    def tagged(names: list[str]) -> list[Item]:
        answers = call(client, "describe_tags", LoadBalancerNames=names)["TagDescriptions"]
        return [{**found[answer["LoadBalancerName"]], "Tags": answer["Tags"]} for answer in answers]

    # One that is gone fails the request for all
    return [
        item
        for names in chunks(sorted(found), TAGS_AT_ONCE)
        for items in each_existing(tagged, [names]) or each_existing(tagged, chunks(names, 1))
        for item in items
    ]


def log_groups(client: Any, owner: Owner) -> list[Item]:
    """Return the log group of the control plane of the owner's EKS cluster."""
    name = f"/aws/eks/{owner.eks_cluster}/cluster"
    kind = KINDS_BY_NAME["log_groups"]
    pages = client.get_paginator(kind.operation).paginate(logGroupNamePrefix=name)
    found = [item for page in pages for item in items_of(page, kind.path) if item["logGroupName"] == name]
    return [with_tags(item, owner.tags_of(kind)) for item in found]


def subnet_reservations(client: Any, owner: Owner) -> list[Item]:
    """Return the reservations in the owner's subnets, regardless of who created them."""
    filters = ansible_dict_to_boto3_filter_list(ansible_dict_to_tag_filter_dict(owner))
    pages = client.get_paginator("describe_subnets").paginate(Filters=filters)
    subnets = [subnet["SubnetId"] for page in pages for subnet in page["Subnets"]]
    return [one for found in each_existing(lambda subnet: reservations_of(client, subnet), subnets) for one in found]


def chunks(items: list[str], size: int) -> Iterable[list[str]]:
    """Split a list into chunks of a size."""
    return (items[start : start + size] for start in range(0, len(items), size))


LISTERS: Mapping[str, Callable[[Any, Owner], list[Item]]] = {
    "eks_access_entries": access_entries,
    "eks_addons": addons,
    "eks_clusters": clusters,
    "eks_nodegroups": nodegroups,
    "iam_roles": roles,
    "instance_profiles": lambda client, owner: below_path(client, owner, "instance_profiles"),
    "load_balancers": load_balancers,
    "log_groups": log_groups,
    "oidc_providers": oidc_providers,
    "subnet_reservations": subnet_reservations,
    "server_certificates": lambda client, owner: below_path(client, owner, "server_certificates"),
}
"""The listing function for each kind that its service cannot filter by tag."""


def is_foreign(client: Any, owner: Owner) -> bool:
    """Whether the EKS cluster with the given name belongs to another deployment."""
    found = describe_cluster(client, owner.eks_cluster)
    return found is not None and not owner.items() <= (found.get("tags") or {}).items()


def reservations_of(client: Any, subnet_id: str) -> list[dict[str, Any]]:
    """Return all IPv4 reservations of a subnet, regardless of their owner.

    Raises AnsibleAWSError when AWS refuses or cannot be reached.
    """
    purpose = f"list the CIDR reservations of subnet {subnet_id}"
    found: list[dict[str, Any]] = []
    token: dict[str, str] = {}
    while True:  # botocore has no paginator for this operation
        answer = retried(client.get_subnet_cidr_reservations, purpose)(SubnetId=subnet_id, **token)
        found += answer.get("SubnetIpv4CidrReservations", [])
        if not answer.get("NextToken"):
            return found
        token = {"NextToken": answer["NextToken"]}
