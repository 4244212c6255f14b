#!/usr/bin/python
# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _aws_preflight_info
short_description: Internal. Check that an AWS account is ready for a deployment
description:
  - Inspects the account and reports, one per line, every reason why the requested instances could not be created.
  - Checks the credentials, region, Availability Zones, instance types and their memory, AMIs, vCPU and Elastic IP
    quotas, and key pair.
  - With an EKS cluster, checks that its Kubernetes version is available. If the cluster is running, also checks that
    the principal is a cluster administrator.
  - Before the first instance is launched, checks that the account's plan allows the instance types. The Free plan
    allows only types that are eligible for the Free Tier.
  - Warns if standard support for the Kubernetes version ends within 60 days.
  - Warns if a quota or the plan cannot be read.
  - Unless zones are specified, chooses zones that support EKS control planes and offer the instance types.
  - Finds the official Ubuntu AMI for each tier that specifies no AMI.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  cluster_name:
    description: Value of the C(Cluster) tag of the deployment's existing resources, so that they are not counted twice.
    type: str
    required: true
  project:
    description: Value of the C(Project) tag of the deployment's C(resources).
    type: str
    default: LambdaFS
  offers_file:
    description:
      - File that caches the region's zones and instance types for one day.
      - The cache is bypassed if the deployment needs more vCPUs than it currently runs, and before any problem is
        reported.
      - The file and its directory are written only if no problem is found, and never in check mode.
    type: path
  tiers:
    description: The instances that the account must be able to run.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the tier in messages and in the result.
        type: str
        required: true
      count:
        description: Number of instances. A tier with a count of 0 never causes a problem.
        type: int
        required: true
      instance_type:
        description: EC2 instance type.
        type: str
        required: true
      image_id:
        description:
          - AMI ID, or V(ubuntu) for the official Ubuntu AMI for the instance type's architecture.
          - If empty, O(tiers[].published_image_id) is used if the account can access it, otherwise the official Ubuntu
            AMI.
        type: str
        default: ''
      published_image_id:
        description: AMI that is published for the tier. The module warns if the account cannot access it.
        type: str
        default: ''
      memory_mib:
        description:
          - Memory in MiB that the tier's software is configured to use on each instance.
          - A value above the instance type's memory is a problem. V(0) skips the check.
        type: int
        default: 0
      managed:
        description: Whether AWS chooses the AMI, as it does for an EKS node group.
        type: bool
        default: false
      ami_type:
        description: AMI type of an EKS node group, which must be one for x86-64 Linux. If empty, it is not checked.
        type: str
        default: ''
      spot:
        description: Whether new instances are Spot Instances, which have their own vCPU quota and service-linked role.
        type: bool
        default: false
  availability_zones:
    description: Availability Zones that must be available. If empty, any zones can be used.
    type: list
    elements: str
    default: []
  subnet_ids:
    description:
      - IDs of two existing private subnets to deploy into. They determine the zones.
      - The module checks their VPC's DNS attributes, their route to the internet and their free addresses.
    type: list
    elements: str
    default: []
  vpc_id:
    description: ID of an existing VPC to deploy into. The module checks its DNS servers.
    type: str
    default: ''
  vpc_name:
    description: Name of the VPC to deploy into without O(vpc_id) and O(subnet_ids).
    type: str
    default: ''
  single_zone:
    description: Whether all instances except the core nodes of EKS run in the first of O(subnet_ids).
    type: bool
    default: true
  zone_count:
    description: Number of zones required.
    type: int
    default: 2
  ubuntu_release:
    description: Ubuntu release, such as V(22.04). If empty, the latest LTS release is used.
    type: str
    default: ''
  key_name:
    description: Name of the EC2 key pair to check. If empty, none is checked.
    type: str
    default: ''
  public_key:
    description: Public key that the key pair must contain, or that it will be created from.
    type: str
    default: ''
  operator_keys:
    description: Public keys without comments. If there are any, the key pair must contain one of these instead.
    type: list
    elements: str
    default: []
  elastic_ips:
    description: Total number of Elastic IPs that the deployment needs.
    type: int
    default: 0
  eks_cluster:
    description: Name of the EKS cluster to be created or checked. If empty, EKS is not checked.
    type: str
    default: ''
  eks_version:
    description:
      - Kubernetes version that EKS must offer for the cluster.
      - If empty or V(auto), that of the existing cluster, or else the newest in standard support.
    type: str
    default: ''
  eks_authentication_mode:
    description: Authentication mode of the EKS cluster. A new cluster cannot use V(CONFIG_MAP).
    type: str
    default: ''
  eks_public_cidrs:
    description:
      - CIDR blocks allowed on the public Kubernetes API endpoint. The module warns if they allow all addresses.
      - They must admit the nodes if those cannot use the private endpoint.
    type: list
    elements: str
    default: []
  settings:
    description:
      - Settings of the collection to compare with an existing deployment, by name. If empty, none is compared.
      - They are C(lambdafs_subnet_ids), C(lambdafs_security_group_name), C(lambdafs_operator_cidrs),
        C(lambdafs_eks_logging), C(lambdafs_eks_authentication_mode) and the three that begin with
        C(lambdafs_eks_endpoint_).
    type: dict
    default: {}
  omitted_settings:
    description: Names of the O(settings) that the user has not set. A default that weakens the deployment is a problem.
    type: list
    elements: str
    default: []
  policy:
    description:
      - IAM policy whose permissions the principal must have, checked with the IAM policy simulator. If empty, no
        permissions are checked.
      - A missing permission that only teardown needs causes a warning.
      - Unless it is empty, the module also checks that new instances can use the region's default EBS encryption key.
    type: dict
    default: {}
  fail:
    description: Whether to fail the task if a problem is found.
    type: bool
    default: true
  defer_vcpu_quota:
    description: Do not fail if the vCPU quota is the only problem, so that the caller can print the cost first.
    type: bool
    default: false
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
seealso:
  - module: lambdafs.cluster._validate_settings
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problems: One line for each reason why the deployment would fail, with what was found, what was expected and what to
#     do.
#   warnings (when there are warnings): The checks that could not be performed.
#   account_id: ID of the AWS account. Empty if the credentials are rejected.
#   zones: Names of the Availability Zones to use.
#   subnets: The subnets of `subnet_ids`, in that order. Empty if they are not in two suitable zones of one VPC.
#   instance_types: Memory in MiB and vCPUs of each requested instance type.
#   resources: The deployment's resources that the checks found, by kind, as returned by `aws_deployment_info`. The
#     kinds are `instances`, `elastic_ips`, and the specified `key_pairs` and `eks_clusters`. A kind is omitted if no
#     resource was found.
#   tiers: `tiers`, with the defaults of their options.
#   launching: Names of the tiers that lack instances, without EKS node groups. A stopped instance is not lacking.
#   eks_version: The Kubernetes version that `eks_version` selects. Empty without `eks_cluster`.
#   eks_extended_support: Whether `eks_version` is in extended support, which costs more.
#   vcpu_quota: The needed vCPUs and the quota, in one line. Empty unless the deployment grows and the quota is
#     readable.
#   images: The AMI of each tier. The values are empty if no AMI was found.

import time
from dataclasses import asdict
from pathlib import Path

from ansible.module_utils.common.warnings import warn
from ansible_collections.amazon.aws.plugins.module_utils.botocore import get_aws_connection_info
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.account import Account, AwsCallError
from ..module_utils.aws.checks.preflight import Tier
from ..module_utils.aws.checks.preflight_api import Report, Wanted, examine
from ..module_utils.aws.deployment.kinds import OWNER_SPEC
from ..module_utils.aws.response_cache import load, store
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    **OWNER_SPEC,
    "offers_file": {"type": "path"},
    "tiers": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {
            "name": {"type": "str", "required": True},
            "count": {"type": "int", "required": True},
            "instance_type": {"type": "str", "required": True},
            "image_id": {"type": "str", "default": ""},
            "published_image_id": {"type": "str", "default": ""},
            "memory_mib": {"type": "int", "default": 0},
            "managed": {"type": "bool", "default": False},
            "ami_type": {"type": "str", "default": ""},
            "spot": {"type": "bool", "default": False},
        },
    },
    "availability_zones": {"type": "list", "elements": "str", "default": []},
    "subnet_ids": {"type": "list", "elements": "str", "default": []},
    "vpc_id": {"type": "str", "default": ""},
    "vpc_name": {"type": "str", "default": ""},
    "single_zone": {"type": "bool", "default": True},
    "zone_count": {"type": "int", "default": 2},
    "ubuntu_release": {"type": "str", "default": ""},
    "key_name": {"type": "str", "default": "", "no_log": False},
    "public_key": {"type": "str", "default": "", "no_log": False},
    "operator_keys": {"type": "list", "elements": "str", "default": [], "no_log": False},
    "elastic_ips": {"type": "int", "default": 0},
    "eks_cluster": {"type": "str", "default": ""},
    "eks_version": {"type": "str", "default": ""},
    "eks_authentication_mode": {"type": "str", "default": ""},
    "eks_public_cidrs": {"type": "list", "elements": "str", "default": []},
    "settings": {"type": "dict", "default": {}},
    "omitted_settings": {"type": "list", "elements": "str", "default": []},
    "policy": {"type": "dict", "default": {}},
    "fail": {"type": "bool", "default": True},
    "defer_vcpu_quota": {"type": "bool", "default": False},
}


def examine_account(module: AnsibleAWSModule) -> Report:
    """Connect to the account given by the module's parameters and environment, and check it."""
    params = module.params
    region, endpoint_url, connection = get_aws_connection_info(module)
    wanted = Wanted(
        cluster_name=params["cluster_name"],
        tiers=[Tier(**tier) for tier in params["tiers"]],
        zones=params["availability_zones"],
        subnet_ids=params["subnet_ids"],
        vpc_id=params["vpc_id"],
        vpc_name=params["vpc_name"],
        single_zone=params["single_zone"],
        zone_count=params["zone_count"],
        ubuntu_release=params["ubuntu_release"],
        key_name=params["key_name"],
        public_key=params["public_key"],
        operator_keys=params["operator_keys"],
        elastic_ips=params["elastic_ips"],
        eks_cluster=params["eks_cluster"],
        eks_version=params["eks_version"],
        eks_authentication_mode=params["eks_authentication_mode"],
        eks_public_cidrs=params["eks_public_cidrs"],
        settings=params["settings"],
        omitted_settings=params["omitted_settings"],
        policy=params["policy"],
        project=params["project"],
    )
    try:
        account = Account(region or "", endpoint_url, connection)
    except AwsCallError as failure:
        return Report(problems=[str(failure)])
    kept = load(params["offers_file"], account.region, time.time(), "offers")
    report = examine(account, wanted, kept["offers"])
    offers = {report.account_id: account.offers}
    if params["offers_file"] and not report.problems and offers != kept["offers"]:
        store(module, Path(params["offers_file"]), {**kept, "offers": offers})
    return report


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    report = examine_account(module)
    for warning in report.warnings:
        warn(warning)
    is_deferred = report.problems == [report.vcpu_quota] and module.params["defer_vcpu_quota"]
    if report.problems and module.params["fail"] and not is_deferred:
        module.fail_json(msg="\n".join(report.problems), problems=report.problems)
    module.exit_json(
        changed=False,
        problems=report.problems,
        account_id=report.account_id,
        zones=report.zones,
        subnets=report.subnets,
        tiers=module.params["tiers"],
        images={tier: asdict(image) for tier, image in report.images.items()},
        instance_types=report.instance_types,
        resources=report.resources,
        launching=report.launching,
        eks_version=report.eks_version,
        eks_extended_support=report.eks_extended_support,
        vcpu_quota=report.vcpu_quota,
    )


if __name__ == "__main__":
    main()
