#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: eks_nodegroup
version_added: 0.1.0
short_description: Manage an EKS node group
description:
  - Creates, updates or deletes a managed node group of an EKS cluster.
  - Settings that are not specified are left unchanged. If an immutable setting differs, the module fails and reports
    its current value.
  - M(community.aws.eks_nodegroup) has no Amazon Linux 2023 AMI types and no Kubernetes version option, and fails when
    it updates taints or tags.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  name:
    description: Name of the node group.
    type: str
    required: true
  state:
    description: Whether the node group should exist.
  node_role:
    description: >-
      ARN of the IAM role that the nodes assume. Required if O(state=present). Cannot be changed after creation.
    type: str
  subnets:
    description: IDs of the subnets for the nodes. Required if O(state=present). Cannot be changed after creation.
    type: list
    elements: str
  instance_types:
    description: EC2 instance types of the nodes. Cannot be changed after creation.
    type: list
    elements: str
  ami_type:
    description: EKS AMI type, such as V(AL2023_x86_64_STANDARD). Cannot be changed after creation.
    type: str
  capacity_type:
    description: Capacity type of the nodes. Cannot be changed after creation.
    type: str
    choices: [ON_DEMAND, SPOT]
  disk_size:
    description: Size of each node's root volume in GiB. Cannot be changed after creation.
    type: int
  launch_template:
    description:
      - Name of the launch template for a new node group. Ignored for an existing node group.
      - The template must set the size of the volumes. EKS does not report that size, so O(disk_size) is then recorded
        in the node group's tag C(DiskSize).
    type: str
    version_added: 0.2.0
  min_size:
    description: Minimum number of nodes.
    type: int
  max_size:
    description: Maximum number of nodes.
    type: int
  desired_size:
    description: Desired number of nodes. It is clamped to the range from O(min_size) to O(max_size).
    type: int
  restore_size:
    description: >-
      Whether to scale a smaller group up to O(desired_size) even if O(desired_size_tag) already records that size.
    type: bool
    default: false
    version_added: 0.2.0
  desired_size_tag:
    description:
      - Name of the node group tag that records the last requested O(desired_size).
      - While O(desired_size) matches the tag, a different current size is attributed to an autoscaler and is kept.
      - If empty, the group is always scaled to O(desired_size).
    type: str
    default: ''
  labels:
    description: Kubernetes labels of the nodes. Other labels are removed.
    type: dict
  taints:
    description: Kubernetes taints of the nodes. Other taints are removed.
    type: list
    elements: dict
    suboptions:
      key:
        description: Key of the taint.
        type: str
        required: true
      value:
        description: Value of the taint.
        type: str
      effect:
        description: Effect of the taint.
        type: str
        choices: [NO_SCHEDULE, NO_EXECUTE, PREFER_NO_SCHEDULE]
        required: true
  max_unavailable:
    description: Maximum number of nodes that an update replaces at the same time.
    type: int
  version:
    description: Kubernetes version of the nodes. If omitted, a new node group gets the cluster's version.
    type: str
  force:
    description: Whether a change of O(version) evicts pods that are protected by a pod disruption budget.
    type: bool
    default: false
extends_documentation_fragment:
  - lambdafs.cluster._eks.state
  - lambdafs.cluster._eks.replace_failed
  - lambdafs.cluster._eks
  - lambdafs.cluster._eks.wait
  - lambdafs.cluster._attributes
  - amazon.aws.tags
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
seealso:
  - module: lambdafs.cluster.eks_nodegroup_info
  - module: lambdafs.cluster.eks_cluster
"""

EXAMPLES = r"""
- name: Create three core nodes that an autoscaler can scale to six
  lambdafs.cluster.eks_nodegroup:
    region: us-east-1
    cluster_name: lambda-fs-eks-cluster
    name: core-nodes
    node_role: arn:aws:iam::123456789012:role/lambdafs-us-east-1-eks-node
    subnets: [subnet-0a, subnet-0b]
    instance_types: [r5.xlarge]
    min_size: 0
    max_size: 6
    desired_size: 3
    desired_size_tag: DesiredSize
    labels:
      openwhisk-role: core
"""

RETURN = r"""
nodegroup:
  description: >-
    The node group, with the keys of RV(lambdafs.cluster.eks_nodegroup_info#module:nodegroups). Null after deletion, and
    in check mode if it does not exist yet.
  returned: success
  type: dict
"""

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.common.aws_modules import STATE_SPEC, TAG_SPEC
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.eks.common import wait_spec
from ..module_utils.eks.nodegroup import EFFECTS, ensure_nodegroup

TAINT_SPEC = {
    "key": {"type": "str", "required": True, "no_log": False},
    "value": {"type": "str"},
    "effect": {"type": "str", "choices": list(EFFECTS), "required": True},
}
ARGUMENT_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "name": {"type": "str", "required": True},
    "node_role": {"type": "str"},
    "subnets": {"type": "list", "elements": "str"},
    "instance_types": {"type": "list", "elements": "str"},
    "ami_type": {"type": "str"},
    "capacity_type": {"type": "str", "choices": ["ON_DEMAND", "SPOT"]},
    "disk_size": {"type": "int"},
    "launch_template": {"type": "str"},
    "min_size": {"type": "int"},
    "max_size": {"type": "int"},
    "desired_size": {"type": "int"},
    "restore_size": {"type": "bool", "default": False},
    "desired_size_tag": {"type": "str", "default": ""},
    "labels": {"type": "dict"},
    "taints": {"type": "list", "elements": "dict", "options": TAINT_SPEC},
    "max_unavailable": {"type": "int"},
    "version": {"type": "str"},
    "force": {"type": "bool", "default": False},
    "replace_failed": {"type": "dict"},
    **wait_spec(1800),
}
REQUIRED_IF = [("state", "present", ("node_role", "subnets"))]


@reports_errors
def main() -> None:
    """Run the module."""
    spec = ARGUMENT_SPEC | STATE_SPEC | TAG_SPEC
    module = AnsibleAWSModule(argument_spec=spec, required_if=REQUIRED_IF, supports_check_mode=True)
    try:
        result = ensure_nodegroup(module.client("eks"), module.params, module.check_mode, module.client)
    except AnsibleAWSError as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result.as_dict("nodegroup"))


if __name__ == "__main__":
    main()
