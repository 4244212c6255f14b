#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aws_deployment_info
version_added: 0.1.0
short_description: List the AWS resources of a cluster
description:
  - Lists every AWS resource that has the C(Cluster) and C(Project) tags of a cluster.
  - Resources that Kubernetes created for O(eks_cluster_name) are identified by Kubernetes' own tags. IAM resources are
    identified by the path C(/project/cluster_name/region/).
  - Terminated instances, deleted volumes and deleted NAT gateways are omitted.
  - The instances and root volumes of EKS nodes are not listed; their node groups are.
  - The info modules of C(amazon.aws) list one resource type per task, and none lists EKS resources, OIDC providers or
    subnet CIDR reservations.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  kinds:
    description: The kinds of resources to list. Defaults to all kinds.
    type: list
    elements: str
    choices:
      - vpcs
      - subnets
      - internet_gateways
      - nat_gateways
      - elastic_ips
      - route_tables
      - security_groups
      - instances
      - volumes
      - network_interfaces
      - key_pairs
      - launch_templates
      - auto_scaling_groups
      - subnet_reservations
      - eks_clusters
      - eks_nodegroups
      - eks_addons
      - eks_access_entries
      - oidc_providers
      - iam_roles
      - instance_profiles
      - server_certificates
      - load_balancers
      - kubernetes_security_groups
      - kubernetes_volumes
      - kubernetes_network_interfaces
      - guardduty_endpoints
      - guardduty_security_groups
      - log_groups
  eks_support:
    description: >-
      Whether to add C(end_of_standard_support) to each EKS cluster, the time when standard support for its version
      ends.
    type: bool
    default: false
    version_added: 0.2.0
  instance_stores:
    description:
      - Whether to add C(has_instance_store) to each instance. It is false only if EC2 confirms that the instance type
        has no instance store.
    type: bool
    default: false
    version_added: 0.2.0
  user_subnets:
    description:
      - Whether the kind V(subnets) has the existing subnets that the deployment was created in, if it has none of its
        own. They have C(is_external) set to true.
    type: bool
    default: false
    version_added: 0.10.0
  expected_ids:
    description:
      - IDs of resources of O(kinds) that are known to exist, such as those that an earlier task has created.
      - AWS is eventually consistent, so the listing is repeated until it has them. The task fails after two minutes.
    type: list
    elements: str
    default: []
    version_added: 0.6.0
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._deployment.eks_cluster
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: List all resources of the cluster
  lambdafs.cluster.aws_deployment_info:
    region: us-east-1
    cluster_name: lambdafs
  register: deployment

- name: List only the instances
  lambdafs.cluster.aws_deployment_info:
    region: us-east-1
    cluster_name: lambdafs
    kinds: [instances]
  register: machines
"""

RETURN = r"""
resources:
  description: The resources by kind. Each kind is a list sorted by name, with all keys that AWS returns for a resource.
  returned: always
  type: dict
  contains:
    instances:
      description: An example of a kind. All other kinds have the same common keys.
      returned: when the kind was requested
      type: list
      elements: dict
      contains:
        id:
          description: Identifier of the resource.
          type: str
          sample: i-0123456789abcdef0
        name:
          description: The C(Name) tag of the resource, otherwise its name in AWS, otherwise empty.
          type: str
          sample: lambdafs-zookeeper-0
        state:
          description: State of the resource, for kinds that have one.
          type: str
          sample: running
        tags:
          description: Tags of the resource.
          type: dict
          sample: {"Cluster": "lambdafs", "Project": "LambdaFS"}
total:
  description: Total number of resources of all kinds.
  returned: always
  type: int
  sample: 42
"""

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.deployment.info import deployment_info
from ..module_utils.aws.deployment.kinds import EKS_SPEC, KIND_NAMES, OWNER_SPEC
from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    **OWNER_SPEC,
    **EKS_SPEC,
    "kinds": {"type": "list", "elements": "str", "choices": list(KIND_NAMES)},
    "eks_support": {"type": "bool", "default": False},
    "instance_stores": {"type": "bool", "default": False},
    "user_subnets": {"type": "bool", "default": False},
    "expected_ids": {"type": "list", "elements": "str", "default": []},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, deployment_info)


if __name__ == "__main__":
    main()
