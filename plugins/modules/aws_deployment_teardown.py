#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aws_deployment_teardown
version_added: 0.1.0
short_description: Internal. Delete the AWS resources of a cluster
description:
  - Deletes every AWS resource that has the C(Cluster) and C(Project) tags of a cluster, and what Kubernetes and
    GuardDuty created for it. The stages run in order, and independent resources are deleted in parallel.
  - To finish an interrupted run, run the module again.
  - If a resource cannot be deleted, the module continues with the others, then fails and reports what blocks it.
  - A resource stays while one of an earlier stage that needs it remains, also if O(stages) omits that stage.
  - The modules of C(amazon.aws) and C(community.aws) each delete one resource type, and do not order the deletions
    across types or report what blocks one.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  stages:
    description:
      - The stages to run. Defaults to all stages.
      - They always run in the order C(groups), C(machines), C(balancers), C(attachments), C(identities), C(routing),
        C(subnets), C(vpcs).
    type: list
    elements: str
    choices: [groups, machines, balancers, attachments, identities, routing, subnets, vpcs]
  wait_timeout:
    description: >-
      Seconds to wait for the deletion of instances, NAT gateways, Auto Scaling groups, and EKS clusters with their node
      groups.
    type: int
    default: 900
  release_timeout:
    description: Seconds to wait for a resource that is still in use to be released.
    type: int
    default: 1200
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._deployment.eks_cluster
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: Preview what would be deleted
  lambdafs.cluster.aws_deployment_teardown:
    region: us-east-1
    cluster_name: lambdafs
  check_mode: true
  register: teardown

- name: Delete the cluster
  lambdafs.cluster.aws_deployment_teardown:
    region: us-east-1
    cluster_name: lambdafs
"""

RETURN = r"""
plan:
  description: The resources that were found, in deletion order.
  returned: always
  type: list
  elements: dict
  contains:
    stage:
      description: The stage that deletes the resource.
      type: str
      sample: machines
    action:
      description: The action taken on the resource. It is C(keep) for those in RV(kept).
      type: str
      sample: terminate
    kind:
      description: Kind of the resource.
      type: str
      sample: instances
    id:
      description: Identifier of the resource.
      type: str
      sample: i-0123456789abcdef0
    name:
      description: Name of the resource.
      type: str
      sample: lambdafs-zookeeper-0
    text:
      description: One-line description of the step.
      type: str
      sample: terminate instance i-0123456789abcdef0 (lambdafs-zookeeper-0, running)
stages:
  description: The stages that have resources to delete, in order.
  returned: always
  type: list
  elements: dict
  contains:
    name:
      description: Name of the stage.
      type: str
      sample: machines
    text:
      description: Summary of what the stage deletes.
      type: str
      sample: terminate 3 instances, delete 1 NAT gateway
left:
  description: The resources that could not be deleted.
  returned: when not in check mode
  type: list
  elements: dict
  contains:
    kind:
      description: Kind of the resource.
      type: str
      sample: subnets
    id:
      description: Identifier of the resource.
      type: str
      sample: subnet-0123456789abcdef0
    name:
      description: Name of the resource.
      type: str
      sample: lambdafs-public-0
    reason:
      description: Why the resource could not be deleted.
      type: str
      sample: >-
        delete_subnet: DependencyViolation: in use, blocked by network interface eni-0123456789abcdef0 (available)
    text:
      description: The resource and the reason, in one line.
      type: str
kept:
  description: The IAM roles and instance profiles that would stay because somebody else uses them, as in RV(left).
  returned: in check mode
  type: list
  elements: dict
untagged_load_balancers:
  description: >-
    Load balancers in the VPC of the user's subnets that have the tag of the EKS cluster, and remain because they lack
    the cluster's tags.
  returned: in check mode
  type: list
  elements: str
  version_added: 0.10.0
untagged_addresses:
  description: Elastic IPs of the cluster's NAT gateways that remain allocated because they lack the cluster's tags.
  returned: always
  type: list
  elements: str
"""

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.deployment.kinds import EKS_SPEC, OWNER_SPEC
from ..module_utils.aws.deployment.listing import owner_of
from ..module_utils.aws.teardown.plan import STAGES
from ..module_utils.aws.teardown.removal import teardown
from ..module_utils.common.failure_message import reports_errors


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(
        argument_spec={
            **OWNER_SPEC,
            **EKS_SPEC,
            "stages": {"type": "list", "elements": "str", "choices": list(STAGES)},
            "wait_timeout": {"type": "int", "default": 900},
            "release_timeout": {"type": "int", "default": 1200},
        },
        supports_check_mode=True,
    )
    try:
        result = teardown(module, owner_of(module))
    except AnsibleAWSError as error:
        module.fail_json(msg=str(error))
    if result.get("left"):
        module.fail_json(msg="; ".join(left["text"] for left in result["left"]), **result)
    module.exit_json(**result)


if __name__ == "__main__":
    main()
