# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The AWS calls of the preflight checks. All of them are read-only.

Every failed call becomes one line of the report. The responses are evaluated in ``preflight``.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from ...common.aws_resources import select_security_group, vm_groups
from ...eks.access_check import create_token, query_access
from ...eks.preflight import (
    access_problem,
    access_warning,
    authentication_problem,
    is_in_extended_support,
    version_problem,
    version_warning,
)
from ...eks.versions import select_version
from ...eks.warnings import endpoint_warning
from ...vms.inventory import LIVE
from ..account import Account, AwsCallError
from ..deployment.kinds import KINDS_BY_NAME, Owner, Resource, Resources, to_resource, to_resources
from ..deployment.services import with_tags
from ..iam.permissions import Simulation, permissions_problem, permissions_warning, simulations
from ..iam.simulator import Simulator
from . import node_endpoint, user_subnets
from .ebs_key import (
    AWS_MANAGED_KEY,
    LAUNCH_ACTIONS,
    KeyAccess,
    KeyUsers,
    key_access_problem,
    key_state_problem,
    key_warning,
)
from .node_types import node_type_problems
from .omitted_settings import cluster_problems, group_problems, renamed_problem
from .preflight import (
    ELASTIC_IP_QUOTA,
    SCALING_SETTINGS,
    STANDARD_VCPU_QUOTA,
    UBUNTU,
    Answer,
    Image,
    Tier,
    architectures_of,
    choose_images,
    choose_zones,
    complete_tiers,
    elastic_ip_problem,
    free_plan_problem,
    has_cluster_tag,
    instance_type_problems,
    key_pair_problem,
    memory_problems,
    paid_instance_types,
    requested_standard_vcpus,
    standard_vcpus_running,
    subnets_without_eks_problem,
    vcpu_problem,
    withdrawn_images_warning,
    zones_by_type,
)
from .spot_checks import (
    SPOT_ROLE,
    SPOT_VCPU_QUOTA,
    kept_instances,
    kept_warning,
    role_creation,
    role_warning,
    spot_vcpu_problem,
)

# Canonical's account in each partition
UBUNTU_OWNERS = {"aws": "099720109477", "aws-cn": "837727238323", "aws-us-gov": "513442679011"}


@dataclass(frozen=True)
class Wanted:
    """What the account must provide."""

    cluster_name: str
    tiers: Sequence[Tier]
    zones: Sequence[str] = ()
    zone_count: int = 2
    ubuntu_release: str = ""
    key_name: str = ""
    public_key: str = ""
    elastic_ips: int = 0
    eks_cluster: str = ""
    eks_version: str = ""
    eks_authentication_mode: str = ""
    policy: Answer = field(default_factory=dict)
    project: str = "LambdaFS"
    eks_public_cidrs: Sequence[str] = ()
    operator_keys: Sequence[str] = ()
    settings: Answer = field(default_factory=dict)
    omitted_settings: Sequence[str] = ()
    subnet_ids: Sequence[str] = ()
    single_zone: bool = True
    vpc_id: str = ""
    vpc_name: str = ""


@dataclass
class Report:
    """What was found: ``problems`` stop the deployment, ``warnings`` do not.

    ``resources`` are the deployment's resources that the checks found, by kind. ``grows`` is true if the deployment
    needs more vCPUs than it currently runs. ``vcpu_quota`` then compares them with the quota, in one line.
    ``launching`` are the tiers that get a new instance, and ``eks_version`` is the version that the cluster will have.
    ``subnets`` are the user's, in the wanted order.
    """

    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    account_id: str = ""
    zones: list[str] = field(default_factory=list)
    images: dict[str, Image] = field(default_factory=dict)
    instance_types: dict[str, dict[str, int]] = field(default_factory=dict)
    resources: Resources = field(default_factory=dict)
    grows: bool = True
    eks_extended_support: bool = False
    vcpu_quota: str = ""
    launching: list[str] = field(default_factory=list)
    eks_version: str = ""
    subnets: list[Resource] = field(default_factory=list)

    def add(self, problem: str | None) -> None:
        """Record a problem, if there is one."""
        if problem:
            self.problems.append(problem)

    def warn(self, warning: str | None) -> None:
        """Record a warning, if there is one."""
        if warning:
            self.warnings.append(warning)

    def note(self, wanted: Wanted, kind: str, items: Sequence[Answer]) -> None:
        """Record the items of a kind that belong to the deployment, if there are any."""
        if own := to_resources(KINDS_BY_NAME[kind], items, Owner(wanted.cluster_name, wanted.project)):
            self.resources[kind] = own


def examine(account: Account, wanted: Wanted, offers: Mapping[str, Any] | None = None) -> Report:
    """Compare what the account provides with what is wanted. Never raises for an AWS response.

    Args:
        account: the account to query.
        wanted: what it must provide.
        offers: the ``offers`` of an earlier run, by account ID. They are used only for a deployment that does not grow
            and has no problem. Otherwise, AWS is queried.
    """
    try:
        account_id = account.identify()
    except AwsCallError as failure:
        return Report(problems=[str(failure)])
    if account_id in (offers := offers or {}):
        account.offers = dict(offers[account_id])
        report = _report(account, wanted, account_id)
        if not report.problems and not report.grows:
            return report
        account.offers = {}
    return _report(account, wanted, account_id)


def _report(account: Account, wanted: Wanted, account_id: str) -> Report:
    report = Report(account_id=account_id)
    for step in (
        _examine_settings,
        _examine_permissions,
        _examine_subnets if wanted.subnet_ids else _examine_zones,
        _examine_vms,
        _examine_spot_role,
        _examine_ebs_key,
        _examine_key_pair,
        _examine_eks,
        _examine_node_endpoint,
    ):
        try:
            step(account, wanted, report)
        except AwsCallError as failure:
            report.add(str(failure))
    return report


def _examine_settings(account: Account, wanted: Wanted, report: Report) -> None:
    """Compare the settings with an existing deployment."""
    if not wanted.settings:
        return
    owner = Owner(wanted.cluster_name, wanted.project)
    filters = _filters({f"tag:{key}": [value] for key, value in owner.items()})
    found = account.read("ec2", "describe_security_groups", "SecurityGroups", Filters=filters)
    groups = vm_groups(to_resources(KINDS_BY_NAME["security_groups"], found, owner))
    if not groups:
        return
    report.problems += group_problems(groups, wanted.cluster_name, wanted.settings, wanted.omitted_settings)
    if not wanted.eks_cluster:
        return
    if named := _own_clusters(account, owner, [wanted.eks_cluster]):
        group = select_security_group(groups, wanted.settings["lambdafs_security_group_name"], wanted.cluster_name)
        report.problems += cluster_problems(named[0], group, wanted.settings, wanted.omitted_settings)
    elif others := _own_clusters(account, owner, account.read("eks", "list_clusters", "clusters")):
        report.add(renamed_problem("lambdafs_eks_cluster_name", others[0]["cluster_name"], wanted.eks_cluster))


def _own_clusters(account: Account, owner: Owner, names: Sequence[str]) -> list[Resource]:
    found = {name: account.find("eks", "describe_cluster", "cluster", name=name) for name in names}
    items = [with_tags({**one, "clusterName": name}, {}) for name, one in found.items() if one]
    return to_resources(KINDS_BY_NAME["eks_clusters"], items, owner)


def _examine_permissions(account: Account, wanted: Wanted, report: Report) -> None:
    """Permissions that IAM cannot simulate do not stop the run, since the real calls will report them."""
    queries = simulations(wanted.policy, report.account_id, account.region, bool(wanted.eks_cluster))
    if not queries:
        return
    try:
        simulator = Simulator(account)
        denied, undecided, boundary = simulator.missing_with_boundary(queries, wanted.project)
    except AwsCallError as failure:
        report.warnings.append(f"permissions were not checked: {failure}")
        return
    report.add(permissions_problem(simulator.principal, denied, boundary))
    report.warn(permissions_warning(simulator.principal, denied, undecided))
    report.warn(simulator.organization_warning())


def _examine_ebs_key(account: Account, wanted: Wanted, report: Report) -> None:
    """Part of the permission check. A deployment that launches nothing does not use the key."""
    if not wanted.policy or not report.grows:
        return
    try:
        key = account.read("ec2", "get_ebs_default_kms_key_id", "KmsKeyId")[0]
    except AwsCallError as failure:
        report.warn(f"the region's default EBS key was not checked: {failure}")
        return
    if key.endswith(AWS_MANAGED_KEY):
        return
    with_groups = any(tier.count and (tier.managed or tier.name in SCALING_SETTINGS) for tier in wanted.tiers)
    users = KeyUsers(account.partition, report.account_id, account.caller, with_groups, bool(wanted.eks_cluster))
    try:
        metadata = account.read("kms", "describe_key", "KeyMetadata", KeyId=key)[0]
        if problem := key_state_problem(metadata):
            report.add(problem)
        elif metadata["KeyManager"] != "AWS":
            if locked_out := _locked_out(account, wanted, metadata["Arn"], users):
                report.add(key_access_problem(key, users, locked_out))
            else:
                report.warn(key_warning(key, users))
    except AwsCallError as failure:
        report.warn(key_warning(key, users, str(failure)))


def _locked_out(account: Account, wanted: Wanted, key: str, users: KeyUsers) -> list[str]:
    policy = account.read("kms", "get_key_policy", "Policy", KeyId=key, PolicyName="default")[0]
    access = KeyAccess(json.loads(policy), account.read("kms", "list_grants", "Grants", KeyId=key))
    simulator = Simulator(account)
    queries = simulations(wanted.policy, users.account_id, account.region, users.with_eks)
    context = {name: value for query in queries for name, value in query.context.items()}
    context["kms:ViaService"] = f"ec2.{account.region}.amazonaws.com"
    denied, _unsure = simulator.missing([Simulation(key, [*LAUNCH_ACTIONS], context)])
    return access.locked_out(users, simulator.principal, denied)


def _examine_zones(account: Account, wanted: Wanted, report: Report) -> None:
    offered = zones_by_type(wanted.tiers, _offerings(account, wanted))
    # Local Zones and Wavelength Zones do not support NAT gateways
    filters = _filters({"zone-type": ["availability-zone"]})
    zones = account.read("ec2", "describe_availability_zones", "AvailabilityZones", Filters=filters)
    report.zones, problems = choose_zones(wanted.zones, zones, wanted.zone_count, bool(wanted.eks_cluster), offered)
    report.problems += problems


def _examine_subnets(account: Account, wanted: Wanted, report: Report) -> None:
    """The user's subnets determine the zones."""
    ids, with_eks = list(wanted.subnet_ids), bool(wanted.eks_cluster)
    found = account.read("ec2", "describe_subnets", "Subnets", Filters=_filters({"subnet-id": ids}))
    subnets = sorted(found, key=lambda one: ids.index(one["SubnetId"]))
    if problems := list(user_subnets.placement_problems(ids, subnets, wanted.zones, with_eks)):
        report.problems += problems
        return
    report.subnets = [to_resource(KINDS_BY_NAME["subnets"], one) for one in subnets]
    report.zones = [one["AvailabilityZone"] for one in subnets]
    vpc_id = subnets[0]["VpcId"]
    if with_eks:
        attributes = {name: _vpc_attribute(account, vpc_id, name) for name in ("DnsSupport", "DnsHostnames")}
        report.problems += user_subnets.dns_problems(vpc_id, attributes)
    for subnet in ids:
        report.problems += user_subnets.route_problems(subnet, _routes_out(account, vpc_id, subnet))
    types = account.read("ec2", "describe_instance_types", "InstanceTypes", Filters=_types_filter(wanted))
    own = user_subnets.own_instances(_instances(account), wanted.cluster_name, wanted.eks_cluster)
    is_new_cluster = with_eks and account.find("eks", "describe_cluster", "cluster", name=wanted.eks_cluster) is None
    needed = user_subnets.needed_addresses(wanted.tiers, types, own, wanted.single_zone, is_new_cluster)
    report.problems += user_subnets.address_problems(subnets, needed)


def _routes_out(account: Account, vpc_id: str, subnet_id: str) -> list[Answer]:
    def ranges_of(name: str) -> list[str]:
        found = account.read("ec2", "describe_managed_prefix_lists", "PrefixLists", PrefixListIds=[name])
        if found[0]["OwnerId"] == "AWS":  # the ranges of one service, as in the route of a gateway endpoint
            return []
        entries = account.read("ec2", "get_managed_prefix_list_entries", "Entries", PrefixListId=name)
        return [entry["Cidr"] for entry in entries]

    tables = account.read("ec2", "describe_route_tables", "RouteTables", Filters=_filters({"vpc-id": [vpc_id]}))
    return user_subnets.routes_out(subnet_id, tables, ranges_of)


def _vpc_attribute(account: Account, vpc_id: str, name: str) -> bool:
    (found,) = account.read("ec2", "describe_vpc_attribute", f"Enable{name}", VpcId=vpc_id, Attribute=f"enable{name}")
    return bool(found["Value"])


def _types_filter(wanted: Wanted) -> list[dict[str, Any]]:
    return _filters({"instance-type": sorted({tier.instance_type for tier in wanted.tiers})})


def _offerings(account: Account, wanted: Wanted) -> list[Answer]:
    return account.read(
        "ec2",
        "describe_instance_type_offerings",
        "InstanceTypeOfferings",
        LocationType="availability-zone",
        Filters=_types_filter(wanted),
    )


def _examine_vms(account: Account, wanted: Wanted, report: Report) -> None:
    types = account.read("ec2", "describe_instance_types", "InstanceTypes", Filters=_types_filter(wanted))
    report.instance_types = {
        item["InstanceType"]: {"memory_mib": item["MemoryInfo"]["SizeInMiB"], "vcpus": item["VCpuInfo"]["DefaultVCpus"]}
        for item in types
    }
    _examine_quotas(account, wanted, types, report)
    _examine_plan(account, wanted, types, report)
    report.problems += instance_type_problems(wanted.tiers, types, _offerings(account, wanted), report.zones)
    report.problems += memory_problems(wanted.tiers, types)
    named = _named_images(account, wanted)
    ubuntu = _ubuntu_images(account, wanted, named)
    in_use = {instance.get("image_id", "") for instance in report.resources.get("instances", [])}
    complete = complete_tiers(wanted.tiers, report.resources.get("instances", []))
    report.launching = [
        tier.name for tier in wanted.tiers if tier.count and not (tier.managed or tier.name in complete)
    ]
    report.images, problems = choose_images(
        wanted.tiers, named, ubuntu, architectures_of(types), wanted.ubuntu_release, in_use, complete
    )
    report.problems += problems
    for tier in wanted.tiers:
        if tier.count and tier.image_id and tier.name in complete and not report.images[tier.name].id:
            report.warn(
                f"{tier.name}: {tier.image_id} is not in this region, or not shared with this account; the existing "
                f"VMs do not need it; set {tier.image_setting} before you add or replace one"
            )
    report.warn(withdrawn_images_warning(wanted.tiers, named, wanted.ubuntu_release))


def _examine_quotas(account: Account, wanted: Wanted, types: list[Answer], report: Report) -> None:
    """Resources that already run need no quota. An unreadable quota does not stop the run."""
    try:
        if requested_standard_vcpus(wanted.tiers, types):
            _examine_vcpus(account, wanted, types, report)
        if wanted.elastic_ips:
            addresses = account.read("ec2", "describe_addresses", "Addresses")
            report.note(wanted, "elastic_ips", addresses)
            if sum(has_cluster_tag(address, wanted.cluster_name) for address in addresses) < wanted.elastic_ips:
                quota = _quota(account, ELASTIC_IP_QUOTA)
                report.add(
                    elastic_ip_problem(quota, addresses, wanted.cluster_name, wanted.elastic_ips, account.region)
                )
    except AwsCallError as failure:
        report.warnings.append(f"the vCPU and Elastic IP quotas were not checked: {failure}")


def _examine_vcpus(account: Account, wanted: Wanted, types: list[Answer], report: Report) -> None:
    """On-Demand and Spot Instances have separate quotas. A VM that is kept after a switch counts against both."""
    instances = _instances(account)
    report.note(wanted, "instances", instances)
    running = [instance for instance in instances if instance["State"]["Name"] in LIVE]
    kept = []
    for tier in wanted.tiers:
        found = kept_instances(tier, running, wanted.cluster_name)
        report.warn(kept_warning(tier, found))
        kept += found
    growing = {}
    for spot in (False, True):
        requested = requested_standard_vcpus([tier for tier in wanted.tiers if tier.spot == spot], types)
        vcpus = requested + standard_vcpus_running(kept, spot=spot)
        others = standard_vcpus_running(running, wanted.cluster_name, wanted.eks_cluster, spot)
        if others + vcpus > standard_vcpus_running(running, spot=spot):
            growing[spot] = others, vcpus
    report.grows = bool(growing)
    problems, lines = [], []
    for spot, (others, vcpus) in growing.items():
        quota = _quota(account, SPOT_VCPU_QUOTA if spot else STANDARD_VCPU_QUOTA)
        if problem := (spot_vcpu_problem if spot else vcpu_problem)(quota, others, vcpus, account.region):
            problems.append(problem)
        lines.append(f"{'Spot ' * spot}vCPU quota: {vcpus} needed, {quota - others:g} available")
    report.add(". ".join(problems))
    report.vcpu_quota = ". ".join(problems) or "; ".join(lines)


def _examine_spot_role(account: Account, wanted: Wanted, report: Report) -> None:
    """Part of the permission check. EC2 creates the role with the first Spot request of an account."""
    if not (wanted.policy and report.grows and any(tier.spot for tier in wanted.tiers)):
        return
    with suppress(AwsCallError):  # it is missing or unreadable
        account.read("iam", "get_role", "Role", RoleName=SPOT_ROLE)
        return
    with suppress(AwsCallError):  # _examine_permissions has reported that the simulator is unavailable
        simulator = Simulator(account)
        if any(simulator.missing([role_creation(account.partition, report.account_id, account.region)])):
            report.warn(role_warning(simulator.principal))


def _examine_plan(account: Account, wanted: Wanted, types: list[Answer], report: Report) -> None:
    """A deployment that has an instance of a paid type needs no check. A plan that cannot be read is a warning."""
    paid = paid_instance_types(wanted.tiers, types)
    launched = {instance["instance_type"] for instance in report.resources.get("instances", [])}
    if not paid or not report.grows or launched.intersection(paid) or account.partition != "aws":
        return
    try:
        # Accounts from before the plans were introduced answer ResourceNotFoundException
        plan = account.find("freetier", "get_account_plan_state", "accountPlanType")
    except AwsCallError as failure:
        report.warn(f"the account's plan was not checked, and the Free plan refuses {', '.join(paid)}: {failure}")
    else:
        report.add(free_plan_problem(plan, wanted.tiers, paid))


def _instances(account: Account) -> list[Answer]:
    states = _filters({"instance-state-name": [*LIVE, "stopping", "stopped", "shutting-down"]})
    reservations = account.read("ec2", "describe_instances", "Reservations", Filters=states)
    return [instance for reservation in reservations for instance in reservation["Instances"]]


def _examine_key_pair(account: Account, wanted: Wanted, report: Report) -> None:
    if wanted.key_name:
        filters = _filters({"key-name": [wanted.key_name]})
        pairs = account.read("ec2", "describe_key_pairs", "KeyPairs", IncludePublicKey=True, Filters=filters)
        report.note(wanted, "key_pairs", pairs)
        deployed = wanted.cluster_name if "instances" in report.resources else ""
        report.add(key_pair_problem(wanted.key_name, wanted.public_key, pairs, deployed, wanted.operator_keys))


def _examine_eks(account: Account, wanted: Wanted, report: Report) -> None:
    if not wanted.eks_cluster:
        return
    found = account.find("eks", "describe_cluster", "cluster", name=wanted.eks_cluster)
    if found is None:
        report.add(authentication_problem(wanted.eks_authentication_mode))
        own = _filters({"tag:Cluster": [wanted.cluster_name]})
        report.add(subnets_without_eks_problem(account.read("ec2", "describe_subnets", "Subnets", Filters=own)))
    else:
        report.note(wanted, "eks_clusters", [with_tags(dict(found), {})])
    versions = account.read("eks", "describe_cluster_versions", "clusterVersions", includeAll=True)
    report.eks_version = version = select_version(wanted.eks_version, found, versions)
    if found is None or found["version"] != version:
        report.add(version_problem(version, versions, account.region))
    report.warn(version_warning(version, versions))
    report.eks_extended_support = is_in_extended_support(version, versions)
    if groups := [tier for tier in wanted.tiers if tier.managed]:
        types = account.read("ec2", "describe_instance_types", "InstanceTypes", Filters=_types_filter(wanted))
        known = account.client("eks").meta.service_model.shape_for("AMITypes").enum
        report.problems += node_type_problems(groups, architectures_of(types), known, version)
    report.warn(endpoint_warning(wanted.eks_cluster, wanted.eks_public_cidrs))
    if (
        found is not None
        and found["status"] == "ACTIVE"
        and found.get("tags", {}).get("Cluster") == wanted.cluster_name
    ):
        _examine_access(account, found, report)


def _examine_node_endpoint(account: Account, wanted: Wanted, report: Report) -> None:
    """Nodes that cannot reach the Kubernetes API fail only after EKS has waited for them."""
    cidrs = wanted.eks_public_cidrs
    if not (wanted.eks_cluster and node_endpoint.is_restricted(cidrs)) or (wanted.subnet_ids and not report.subnets):
        return
    if not wanted.settings.get("lambdafs_eks_endpoint_private", True):
        if not node_endpoint.admits(cidrs, addresses := _node_addresses(account, wanted, report)):
            report.add(node_endpoint.public_only_problem(cidrs, addresses))
        return
    vpc_id, servers = _own_dns_servers(account, wanted, report)
    if not servers:
        return
    addresses = _node_addresses(account, wanted, report)
    if node_endpoint.admits(cidrs, addresses) or _has_joined_privately(account, wanted, addresses):
        return
    if wanted.subnet_ids and not addresses:
        report.warn(node_endpoint.own_dns_warning(vpc_id, servers, cidrs))
    else:
        report.add(node_endpoint.own_dns_problem(vpc_id, servers, cidrs, addresses))


def _own_dns_servers(account: Account, wanted: Wanted, report: Report) -> tuple[str, list[str]]:
    """The ID of the VPC that the deployment will use, and its own DNS servers. A new VPC has none."""
    vpc_id = report.subnets[0]["vpc_id"] if report.subnets else wanted.vpc_id
    selection = {"vpc-id": [vpc_id]} if vpc_id else {"tag:Name": [wanted.vpc_name]}
    vpcs = account.read("ec2", "describe_vpcs", "Vpcs", Filters=_filters(selection))
    if len(vpcs) != 1:  # the role aws_network reports a wrong selection
        return "", []
    filters = _filters({"dhcp-options-id": [vpcs[0]["DhcpOptionsId"]]})
    options = account.read("ec2", "describe_dhcp_options", "DhcpOptions", Filters=filters)
    return vpcs[0]["VpcId"], node_endpoint.own_dns_servers(vpcs[0], options)


def _node_addresses(account: Account, wanted: Wanted, report: Report) -> list[str]:
    """The addresses from which the nodes reach the internet; empty if they are unknown or not allocated yet."""
    if not wanted.subnet_ids:
        addresses = account.read("ec2", "describe_addresses", "Addresses") if wanted.elastic_ips else []
        return [one["PublicIp"] for one in addresses if has_cluster_tag(one, wanted.cluster_name)]
    vpc_id = report.subnets[0]["vpc_id"]
    routes = [route for subnet in wanted.subnet_ids for route in _routes_out(account, vpc_id, subnet)]
    gateways = account.read("ec2", "describe_nat_gateways", "NatGateways", Filter=_filters({"vpc-id": [vpc_id]}))
    return node_endpoint.nat_addresses(routes, gateways)


def _has_joined_privately(account: Account, wanted: Wanted, addresses: Sequence[str]) -> bool:
    """Whether nodes work although the public endpoint does not admit them, which proves that DNS forwards."""
    name = wanted.eks_cluster
    network = (account.find("eks", "describe_cluster", "cluster", name=name) or {}).get("resourcesVpcConfig", {})
    if not network.get("endpointPublicAccess") or node_endpoint.admits(network["publicAccessCidrs"], addresses):
        return False
    groups = (
        account.find("eks", "describe_nodegroup", "nodegroup", clusterName=name, nodegroupName=group)
        for group in account.read("eks", "list_nodegroups", "nodegroups", clusterName=name)
    )
    return any(group and group["status"] == "ACTIVE" for group in groups)


def _examine_access(account: Account, cluster: Answer, report: Report) -> None:
    access = query_access(cluster, create_token(account.client("sts"), cluster["name"]))
    report.warn(access_warning(cluster["name"], access))
    if access.status and not access.allowed:
        try:
            entries = account.read("eks", "list_access_entries", "accessEntries", clusterName=cluster["name"])
        except AwsCallError:
            entries = []  # the cluster is in CONFIG_MAP mode, or the caller may not list the entries
        report.add(access_problem(cluster["name"], account.caller, access, entries))


def _named_images(account: Account, wanted: Wanted) -> list[Answer]:
    """Query by filter, so that an ID that does not exist is omitted instead of causing an error."""
    ids = sorted({image for tier in wanted.tiers for image in tier.named_images})
    filters = _filters({"image-id": ids})
    return account.read("ec2", "describe_images", "Images", IncludeDeprecated=True, Filters=filters) if ids else []


def _ubuntu_images(account: Account, wanted: Wanted, named: list[Answer]) -> list[Answer]:
    """Query Ubuntu images only if a tier specifies no AMI or its published AMI is unavailable."""
    there = {answer["ImageId"] for answer in named}
    if all(tier.managed or tier.image_id not in ("", UBUNTU) or there & {*tier.named_images} for tier in wanted.tiers):
        return []
    owner = UBUNTU_OWNERS.get(account.partition, UBUNTU_OWNERS["aws"])
    name = f"ubuntu/images/hvm-ssd*/ubuntu-*-{wanted.ubuntu_release or '*.04'}-*-server-*"
    filters = _filters({"name": [name]})
    # The build that the deployment runs may be deprecated by now
    return account.read("ec2", "describe_images", "Images", Owners=[owner], IncludeDeprecated=True, Filters=filters)


def _quota(account: Account, code: str) -> float:
    quota = account.read("service-quotas", "get_service_quota", "Quota", ServiceCode="ec2", QuotaCode=code)
    return float(quota[0]["Value"])


def _filters(wanted: dict[str, list[str]]) -> list[dict[str, Any]]:
    return [{"Name": name, "Values": values} for name, values in wanted.items()]
