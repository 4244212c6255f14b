# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Pure checks of AWS responses that an account must pass before anything is created.

Every function takes parts of boto3 responses and returns one message per problem. The calls themselves are in
``preflight_api``.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ...common.tiers import ALL, SCALED
from ..compute.instance_plan import LIVE_STATES

Answer = Mapping[str, Any]

# Initial letters of the families that quota L-1216C47A counts
STANDARD_FAMILIES = frozenset("acdhimrtz")
STANDARD_VCPU_QUOTA = "L-1216C47A"
ELASTIC_IP_QUOTA = "L-0263D0A3"
EKS_TAG = "eks:cluster-name"
FAMILY = re.compile(r"([a-z]+)[0-9]")
# For each tier in an Auto Scaling group, the prefix of its settings after lambdafs_
SCALING_SETTINGS = {tier.group: tier.setting for tier in SCALED}
# Families whose first letter is a standard one, and that have quotas of their own
OTHER_FAMILIES = ("dl", "inf", "mac", "trn", "hpc")
# The value of an AMI setting that selects official Ubuntu
UBUNTU = "ubuntu"
# Zone ids that do not support EKS control planes; their names differ between accounts. From "Subnet
# requirements for clusters" of https://docs.aws.amazon.com/eks/latest/userguide/network-reqs.html
ZONES_WITHOUT_EKS = frozenset({"use1-az3", "usw1-az2", "cac1-az3"})
UBUNTU_NAME = re.compile(r"/ubuntu-[a-z]+-(?P<year>[0-9]{2})\.(?P<month>[0-9]{2})-(?:amd64|arm64)-server-")


@dataclass(frozen=True)
class Tier:
    """One requested group of VMs.

    ``image_id`` is the AMI that the user specifies, or ``ubuntu``. Without one, the tier gets ``published_image_id`` if
    the account can access it, otherwise Ubuntu. ``memory_mib`` is the memory that its software is configured to use per
    VM, or 0 if it adapts to the VM. A tier is ``managed`` if EKS chooses the image, by its ``ami_type``.
    The new VMs of a ``spot`` tier are Spot Instances.
    """

    name: str
    count: int
    instance_type: str
    image_id: str = ""
    memory_mib: int = 0
    managed: bool = False
    published_image_id: str = ""
    ami_type: str = ""
    spot: bool = False

    @property
    def named_images(self) -> list[str]:
        """IDs of the tier's candidate AMIs. The first one that exists is used."""
        wanted = self.image_id or self.published_image_id
        return [wanted] if wanted and wanted != UBUNTU else []

    @property
    def image_setting(self) -> str:
        """The setting that names the tier's AMI."""
        if self.name.startswith("ndb_datanode"):
            return "lambdafs_ndb_datanode_amis"
        return f"lambdafs_{SCALING_SETTINGS.get(self.name, self.name)}_ami"


@dataclass(frozen=True)
class Image:
    """An AMI, or none where ``id`` is empty; no root volume may be smaller than its snapshot, ``root_volume_gib``."""

    id: str = ""
    name: str = ""
    root_device_name: str = ""
    architecture: str = ""
    root_volume_gib: int = 0


def choose_zones(
    wanted: Sequence[str],
    zones: Iterable[Answer],
    count: int,
    with_eks: bool = False,
    offered: Mapping[str, Iterable[str]] | None = None,
) -> tuple[list[str], list[str]]:
    """The zones to use, and a message for each reason why there are not enough.

    Args:
        wanted: names that the user gave, or none.
        zones: ``AvailabilityZones`` of DescribeAvailabilityZones.
        count: how many zones are needed.
        with_eks: whether the subnets will hold a control plane of EKS.
        offered: names of the zones by each instance type that is needed; zones that have them all come first.
    """
    there = {zone["ZoneName"]: zone.get("ZoneId", "") for zone in zones if zone.get("State") == "available"}
    unsupported = {name for name, identifier in there.items() if with_eks and identifier in ZONES_WITHOUT_EKS}
    available = sorted(there.keys() - unsupported)
    missing = [zone for zone in wanted if zone not in there]
    if missing:
        return [], [
            f"lambdafs_availability_zones contains {_join(missing)}, which this account cannot use; "
            f"expected {count} of {_join(available)}; correct it"
        ]
    without = [f"{zone} ({there[zone]})" for zone in wanted if zone in unsupported]
    if without:
        return [], [
            f"lambdafs_availability_zones contains {_join(without)}, where EKS does not support control planes; "
            f"expected {count} of {_join(available)}; correct it, leave it empty, or set lambdafs_eks to false"
        ]
    if len(available) < count:
        return [], [
            f"the region has {len(available)} available zones ({_join(available)}); expected {count}; "
            "choose another lambdafs_region"
        ]
    needed = [set(places) for places in (offered or {}).values()]
    complete = [zone for zone in available if all(zone in places for places in needed)]
    return list(wanted or (complete if len(complete) >= count else available)[:count]), []


def subnets_without_eks_problem(subnets: Iterable[Answer]) -> str | None:
    """The message for subnets that EKS would reject for a new cluster, or None. A subnet's zone cannot change.

    Args:
        subnets: ``Subnets`` of DescribeSubnets that the deployment has.
    """
    unsupported = [
        f"{subnet['SubnetId']} in {subnet['AvailabilityZone']} ({subnet['AvailabilityZoneId']})"
        for subnet in subnets
        if subnet.get("AvailabilityZoneId") in ZONES_WITHOUT_EKS
    ]
    if not unsupported:
        return None
    return (
        f"the deployment has {_join(unsupported)}, where EKS does not support control planes; expected subnets in "
        "other zones; set lambdafs_eks to false, or tear the deployment down and run again"
    )


def image_of(answer: Answer) -> Image:
    """The relevant fields of an entry in ``Images`` of DescribeImages."""
    return Image(
        id=answer["ImageId"],
        name=answer.get("Name", ""),
        root_device_name=answer.get("RootDeviceName", ""),
        architecture=answer.get("Architecture", ""),
        root_volume_gib=max(
            (
                mapping.get("Ebs", {}).get("VolumeSize", 0)
                for mapping in answer.get("BlockDeviceMappings", [])
                if mapping.get("DeviceName") == answer.get("RootDeviceName")
            ),
            default=0,
        ),
    )


def newest_ubuntu(images: Iterable[Answer], architecture: str, release: str = "") -> Image:
    """The latest build of the newest LTS release, or of the given one; an Image without id when there is none.

    Args:
        images: ``Images`` of DescribeImages.
        architecture: ``x86_64`` or ``arm64``.
        release: such as ``22.04``; empty for the newest LTS.
    """
    candidates = []
    for answer in images:
        match = UBUNTU_NAME.search(answer.get("Name", ""))
        if not match or answer.get("Architecture") != architecture:
            continue
        version = f"{match['year']}.{match['month']}"
        is_lts = match["month"] == "04" and int(match["year"]) % 2 == 0
        if version == release or (not release and is_lts):
            candidates.append((version, answer.get("CreationDate", ""), answer["ImageId"], answer))
    return image_of(max(candidates)[3]) if candidates else Image()


def architectures_of(types: Iterable[Answer]) -> dict[str, list[str]]:
    """The architectures of each instance type.

    Args:
        types: ``InstanceTypes`` of DescribeInstanceTypes.
    """
    return {item["InstanceType"]: item["ProcessorInfo"]["SupportedArchitectures"] for item in types}


def complete_tiers(tiers: Iterable[Tier], instances: Sequence[Answer]) -> set[str]:
    """The names of the tiers that launch nothing, because the deployment has all of their instances."""
    counts = {tier.name: tier.count for tier in tiers}
    live = [one["tags"] for one in instances if one["state"] in LIVE_STATES]
    complete: set[str] = set()
    for tier in ALL:
        indexes = [tags.get("Index") for tags in live if tags.get("Component") == tier.component]
        wanted = range(sum(counts.get(name, 0) for name in tier.images))
        missing = [index for index in wanted if str(index) not in indexes] if tier.vm_name else wanted[len(indexes) :]
        complete |= set(tier.images) - {tier.images[index % tier.types] for index in missing}
    return complete


def choose_images(
    tiers: Iterable[Tier],
    images: Iterable[Answer],
    ubuntu: Iterable[Answer],
    architectures: Mapping[str, Sequence[str]],
    release: str = "",
    in_use: Collection[str] = (),
    complete: Collection[str] = (),
) -> tuple[dict[str, Image], list[str]]:
    """The image of each tier, and a message for each tier that has no image or cannot boot it.

    Args:
        tiers: the requested tiers. A tier of 0 VMs gets an image if one exists, and never causes a problem.
        images: ``Images`` of DescribeImages for the ids that the tiers name.
        ubuntu: ``Images`` of DescribeImages for Ubuntu's publisher.
        architectures: the result of architectures_of.
        release: see newest_ubuntu.
        in_use: ids of the images of the deployment's instances. Such a build of Ubuntu is preferred to a newer one.
        complete: names of the tiers that launch nothing, and so need no image.
    """
    by_id = {answer["ImageId"]: image_of(answer) for answer in images}
    published = list(ubuntu)
    pinned = [answer for answer in published if answer["ImageId"] in in_use]
    chosen, problems = {}, []
    for tier in tiers:
        if tier.managed:
            continue
        supported = architectures.get(tier.instance_type, [])
        architecture = "arm64" if "arm64" in supported and "x86_64" not in supported else "x86_64"
        image = next((by_id[one] for one in tier.named_images if one in by_id), Image())
        if not image.id and tier.image_id in ("", UBUNTU):
            image = newest_ubuntu(pinned, architecture, release)
            image = image if image.id else newest_ubuntu(published, architecture, release)
        chosen[tier.name] = image
        if tier.count == 0:
            continue
        if not image.id and tier.name in complete:
            chosen[tier.name] = Image(architecture=architecture)  # a resize is checked against it
        elif not image.id:
            official = f"an official Ubuntu {release or 'LTS'} image for {architecture}"
            wanted = official if tier.image_id in ("", UBUNTU) else tier.image_id
            problems.append(
                f"{tier.name}: {wanted} is not in this region, or not shared with this account; expected an AMI "
                f"that exists here; set {tier.image_setting}"
            )
        elif supported and image.architecture not in supported:
            problems.append(
                f"{tier.name}: AMI {image.id} is for {image.architecture} and instance type {tier.instance_type} runs "
                f"{_join(supported)}; expected the same architecture; change {tier.image_setting} or the instance type"
            )
    return chosen, problems


def withdrawn_images_warning(tiers: Iterable[Tier], images: Iterable[Answer], release: str) -> str | None:
    """The warning for tiers that use Ubuntu because the account cannot access their published AMIs, or None.

    Args:
        tiers: the requested tiers.
        images: ``Images`` of DescribeImages for the ids that the tiers name.
        release: see newest_ubuntu.
    """
    there = {answer["ImageId"] for answer in images}
    without = [
        tier
        for tier in tiers
        if tier.count and not tier.image_id and tier.published_image_id and tier.published_image_id not in there
    ]
    if not without:
        return None
    return (
        f"this account cannot access the AMIs that λFS publishes for {_join(tier.name for tier in without)} "
        f"({_join(sorted({tier.published_image_id for tier in without}))}); these tiers use official Ubuntu "
        f"{release or 'LTS'} instead, and the roles install the software: drivers, clients and HopsFS NameNodes need "
        "a software bundle, see lambdafs_software"
    )


def zones_by_type(tiers: Iterable[Tier], offerings: Iterable[Answer]) -> dict[str, list[str]]:
    """Names of the zones that offer each requested instance type. A type that no zone offers is omitted.

    Args:
        tiers: the requested tiers.
        offerings: ``InstanceTypeOfferings`` of DescribeInstanceTypeOfferings by availability zone.
    """
    required = {tier.instance_type for tier in tiers if tier.count}
    places: dict[str, list[str]] = {}
    for offering in offerings:
        if offering["InstanceType"] in required:
            places.setdefault(offering["InstanceType"], []).append(offering["Location"])
    return places


def instance_type_problems(
    tiers: Iterable[Tier], types: Iterable[Answer], offerings: Iterable[Answer], zones: Sequence[str]
) -> list[str]:
    """A message for each instance type that is unknown in the region or missing in one of the zones.

    Args:
        tiers: the requested tiers.
        types: ``InstanceTypes`` of DescribeInstanceTypes.
        offerings: ``InstanceTypeOfferings`` of DescribeInstanceTypeOfferings by availability zone.
        zones: the zones that will be used.
    """
    tiers = list(tiers)
    known = {item["InstanceType"] for item in types}
    places = zones_by_type(tiers, offerings)
    users: dict[str, list[str]] = {}
    for tier in tiers:
        if tier.count:
            users.setdefault(tier.instance_type, []).append(tier.name)
    problems = []
    for name, tier_names in users.items():
        offered = sorted(places.get(name, []))
        missing = [zone for zone in zones if zone not in offered]
        if name not in known:
            problems.append(
                f"instance type {name} of {_join(tier_names)} does not exist in this region; expected a valid "
                "instance type"
            )
        elif missing:
            problems.append(
                f"instance type {name} of {_join(tier_names)} is not offered in {_join(missing)}; expected one of the "
                f"zones {_join(offered)}; set lambdafs_availability_zones or choose another instance type"
            )
    return problems


def memory_problems(tiers: Iterable[Tier], types: Iterable[Answer]) -> list[str]:
    """A message for each tier whose software is configured to use more memory than its instance type has.

    Args:
        tiers: the requested tiers.
        types: ``InstanceTypes`` of DescribeInstanceTypes.
    """
    sizes = {item["InstanceType"]: item.get("MemoryInfo", {}).get("SizeInMiB", 0) for item in types}
    return [
        f"{tier.name}: the settings need {tier.memory_mib} MiB per VM and instance type {tier.instance_type} has "
        f"{sizes[tier.instance_type]} MiB; expected the settings to need less; lower the tier's memory settings, or "
        "choose a larger instance type"
        for tier in tiers
        if tier.count and 0 < sizes.get(tier.instance_type, 0) <= tier.memory_mib
    ]


def requested_standard_vcpus(tiers: Iterable[Tier], types: Iterable[Answer]) -> int:
    """The vCPUs of the requested VMs, in the families that the quota counts."""
    vcpus = {item["InstanceType"]: item["VCpuInfo"]["DefaultVCpus"] for item in types}
    return sum(tier.count * vcpus.get(tier.instance_type, 0) for tier in tiers if _is_standard(tier.instance_type))


def standard_vcpus_running(
    instances: Iterable[Answer], cluster_name: str = "", eks_cluster: str = "", spot: bool = False
) -> int:
    """VCPUs that the quota counts already, without those of the cluster itself where one is named.

    Args:
        instances: instances of DescribeInstances that are pending or running.
        cluster_name: value of the ``Cluster`` tag of the requested VMs.
        eks_cluster: name of the EKS cluster of the requested nodes, which EKS tags them with.
        spot: whether the quota is that of Spot Instances, and not of On-Demand Instances.
    """
    return sum(
        instance["CpuOptions"]["CoreCount"] * instance["CpuOptions"]["ThreadsPerCore"]
        for instance in instances
        if instance.get("InstanceLifecycle") == ("spot" if spot else None)
        and "CpuOptions" in instance
        and _is_standard(instance["InstanceType"])
        and not has_cluster_tag(instance, cluster_name)
        and {"Key": EKS_TAG, "Value": eks_cluster} not in instance.get("Tags", [])
    )


def vcpu_problem(quota: float, running: int, asked: int, region: str = "") -> str | None:
    """The message for an insufficient vCPU quota, or None."""
    if running + asked <= quota:
        return None
    return (
        f"the account's quota is {quota:g} vCPUs of standard instances, other instances use {running} and this "
        f"cluster needs {asked}; expected {running + asked} or more; stop instances, choose smaller instance types, "
        "or request a higher quota and wait for its approval: "
        f"{quota_request(STANDARD_VCPU_QUOTA, running + asked, region)}"
    )


def elastic_ip_problem(
    quota: float, addresses: Sequence[Answer], cluster_name: str, asked: int, region: str = ""
) -> str | None:
    """The message for an insufficient Elastic IP quota, or None.

    Args:
        quota: addresses that the account may hold.
        addresses: ``Addresses`` of DescribeAddresses.
        cluster_name: value of the tag ``Cluster`` of addresses that are the cluster's already.
        asked: total number of addresses that the cluster needs.
        region: where the quota applies.
    """
    own = sum(has_cluster_tag(address, cluster_name) for address in addresses)
    missing = max(0, asked - own)
    if not missing or len(addresses) + missing <= quota:
        return None
    return (
        f"the account uses {len(addresses)} of {quota:g} Elastic IPs and this cluster needs {missing} more; "
        "release one, set lambdafs_nat_gateway to false, or request a higher quota and wait for its approval: "
        f"{quota_request(ELASTIC_IP_QUOTA, len(addresses) + missing, region)}"
    )


def quota_request(code: str, value: int, region: str) -> str:
    """The AWS CLI command that requests an EC2 quota increase."""
    command = f"aws service-quotas request-service-quota-increase --service-code ec2 --quota-code {code}"
    return f"{command} --desired-value {value}" + (f" --region {region}" if region else "")


def paid_instance_types(tiers: Iterable[Tier], types: Iterable[Answer]) -> list[str]:
    """The requested instance types that an account on the Free plan cannot launch.

    Args:
        tiers: what is requested.
        types: ``InstanceTypes`` of DescribeInstanceTypes.
    """
    paid = {item["InstanceType"] for item in types if item.get("FreeTierEligible") is False}
    return sorted(paid & {tier.instance_type for tier in tiers if tier.count})


def free_plan_problem(plan: str | None, tiers: Sequence[Tier], paid_types: Sequence[str]) -> str | None:
    """The message for instance types that the account's plan does not allow, or None.

    Args:
        plan: ``accountPlanType`` of GetAccountPlanState; None for an account that has no plan.
        tiers: what is requested.
        paid_types: the result of paid_instance_types.
    """
    if plan != "FREE" or not paid_types:
        return None
    refused = "; ".join(
        f"{name} ({_join(tier.name for tier in tiers if tier.count and tier.instance_type == name)})"
        for name in paid_types
    )
    return (
        f"the account is on the AWS Free plan, where EC2 refuses instance types {refused}; expected the Paid plan or "
        "types that are eligible for the Free Tier; use another account, or upgrade this one, which cannot be undone "
        "and bills usage beyond its credits: aws freetier upgrade-account-plan --account-plan-type PAID"
    )


def key_pair_problem(
    name: str, public_key: str, key_pairs: Iterable[Answer], deployed: str = "", operator_keys: Sequence[str] = ()
) -> str | None:
    """The message for an unusable key pair, or None. A missing one can be imported from ``public_key``.

    Args:
        name: the key pair's name.
        public_key: text of the local public key file, or nothing.
        key_pairs: ``KeyPairs`` of DescribeKeyPairs, with public keys.
        deployed: the cluster name, if the deployment has instances.
        operator_keys: type and body of each operator's key. If there are any, the key pair may be any of them.
    """
    found = next((pair for pair in key_pairs if pair["KeyName"] == name), None)
    if found is None:
        if public_key:
            return None
        return (
            f"key pair {name} does not exist and there is no public key to import; expected a key pair or a public key"
        )
    there = found.get("PublicKey", "").split()[:2]
    if there and operator_keys and " ".join(there) not in operator_keys:
        return (
            f"key pair {name} has a key that lambdafs_operator_keys lacks, and new VMs would accept it; expected an "
            f"operator's key; set lambdafs_key_name to an unused name, or, if it is one, add {' '.join(there)}"
        )
    if there and public_key and not operator_keys and there != public_key.split()[:2]:
        return (
            f"key pair {name} exists with a different public key ({found.get('KeyPairId', 'no id')}); expected the "
            f"one in lambdafs_ssh_public_key_file; set that file, or {_new_key_advice(public_key, deployed)}"
        )
    return None


def _new_key_advice(public_key: str, deployed: str) -> str:
    """EC2 installs a key pair only at launch."""
    if not deployed:
        return "choose another lambdafs_key_name"
    group = re.sub(r"\W", "_", f"cluster_{deployed}")
    key = " ".join(public_key.split()[:2])
    return (
        "have an operator list both keys in lambdafs_operator_keys and run site.yml (see docs/access.md). Or authorize "
        "the new key on the running VMs and then choose another lambdafs_key_name; with the old key in the settings, "
        "run:\n"
        f"  ansible {group} -m ansible.posix.authorized_key -a 'user={{{{ ansible_user }}}} key=\"{key}\"'"
    )


def has_cluster_tag(resource: Answer, cluster_name: str) -> bool:
    """Whether a resource belongs to the cluster."""
    return {"Key": "Cluster", "Value": cluster_name} in resource.get("Tags", [])


def _is_standard(instance_type: str) -> bool:
    family = FAMILY.match(instance_type)
    return family is not None and instance_type[0] in STANDARD_FAMILIES and not instance_type.startswith(OTHER_FAMILIES)


def _join(items: Iterable[str]) -> str:
    return ", ".join(items) or "none"
