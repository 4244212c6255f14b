#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: eks_cluster
version_added: 0.1.0
short_description: Manage an EKS cluster
description:
  - Creates, updates or deletes an EKS cluster.
  - Settings that are not specified are left unchanged.
  - EKS applies one update at a time, so the module waits between updates.
  - M(community.aws.eks_cluster) cannot update an existing cluster, and has no options for endpoint access, logging or
    the authentication mode.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  name:
    description: Name of the cluster.
    type: str
    required: true
  state:
    description: Whether the cluster should exist.
  version:
    description:
      - Kubernetes version.
      - The module upgrades a cluster by one minor version at a time and never downgrades it.
    type: str
  role_arn:
    description: >-
      ARN of the IAM role that the control plane assumes. Required if O(state=present). Cannot be changed after
      creation.
    type: str
  subnets:
    description: IDs of the subnets for the control plane's network interfaces. Required if O(state=present).
    type: list
    elements: str
  security_groups:
    description: IDs of additional security groups for the control plane's network interfaces.
    type: list
    elements: str
  endpoint_public_access:
    description: Whether the Kubernetes API is reachable from the internet.
    type: bool
  endpoint_private_access:
    description: Whether the Kubernetes API is reachable from inside the VPC.
    type: bool
  public_access_cidrs:
    description: CIDR blocks that are allowed to access the public endpoint.
    type: list
    elements: str
  logging:
    description: Control plane log types to send to CloudWatch. An empty list disables all of them.
    type: list
    elements: str
    choices: [api, audit, authenticator, controllerManager, scheduler]
  authentication_mode:
    description: Authentication mode of the cluster. Once V(API) authentication is enabled, AWS cannot disable it.
    type: str
    choices: [API, API_AND_CONFIG_MAP, CONFIG_MAP]
  creator_is_admin:
    description: Whether the principal that creates the cluster becomes its administrator. Used only at creation.
    type: bool
    default: true
extends_documentation_fragment:
  - lambdafs.cluster._eks.state
  - lambdafs.cluster._eks.replace_failed
  - lambdafs.cluster._eks.wait
  - lambdafs.cluster._attributes
  - amazon.aws.tags
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
seealso:
  - module: lambdafs.cluster.eks_cluster_info
  - module: lambdafs.cluster.eks_nodegroup
"""

EXAMPLES = r"""
- name: Create a cluster without waiting
  lambdafs.cluster.eks_cluster:
    region: us-east-1
    name: lambda-fs-eks-cluster
    version: "1.35"
    role_arn: arn:aws:iam::123456789012:role/lambdafs-us-east-1-eks
    subnets: [subnet-0a, subnet-0b]
    endpoint_private_access: true
    wait: false

- name: Upgrade the cluster to the next Kubernetes version
  lambdafs.cluster.eks_cluster:
    region: us-east-1
    name: lambda-fs-eks-cluster
    role_arn: arn:aws:iam::123456789012:role/lambdafs-us-east-1-eks
    subnets: [subnet-0a, subnet-0b]
    version: "1.36"

- name: Delete the cluster
  lambdafs.cluster.eks_cluster:
    region: us-east-1
    name: lambda-fs-eks-cluster
    state: absent
"""

RETURN = r"""
cluster:
  description: >-
    The cluster, with the keys of RV(lambdafs.cluster.eks_cluster_info#module:clusters). Null after deletion, and in
    check mode if it does not exist yet.
  returned: success
  type: dict
"""

from ..module_utils.common.aws_modules import run
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.eks.cluster import AUTHENTICATION_MODES, LOG_TYPES, ensure_cluster
from ..module_utils.eks.common import wait_spec

ARGUMENT_SPEC = {
    "name": {"type": "str", "required": True},
    "version": {"type": "str"},
    "role_arn": {"type": "str"},
    "subnets": {"type": "list", "elements": "str"},
    "security_groups": {"type": "list", "elements": "str"},
    "endpoint_public_access": {"type": "bool"},
    "endpoint_private_access": {"type": "bool"},
    "public_access_cidrs": {"type": "list", "elements": "str"},
    "logging": {"type": "list", "elements": "str", "choices": list(LOG_TYPES)},
    "authentication_mode": {"type": "str", "choices": list(AUTHENTICATION_MODES)},
    "creator_is_admin": {"type": "bool", "default": True},
    "replace_failed": {"type": "dict"},
    **wait_spec(1800),
}
REQUIRED_IF = [("state", "present", ("role_arn", "subnets"))]


@reports_errors
def main() -> None:
    """Run the module."""
    run("eks", "cluster", ARGUMENT_SPEC, ensure_cluster, required_if=REQUIRED_IF)


if __name__ == "__main__":
    main()
