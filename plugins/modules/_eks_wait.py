#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _eks_wait
short_description: Internal. Wait for the node groups, nodes and add-ons of an EKS cluster
description:
  - Fails before the timeout if EKS, a node group's Auto Scaling group or the pods of an add-on report a cause that does
    not pass by itself.
  - In check mode, it only reads the node groups.
options:
  nodegroups:
    description: Names of the node groups that must be active.
    type: list
    elements: str
    required: true
  addons:
    description: Names of the add-ons that must be active, or have all their pods. They need O(kubeconfig).
    type: list
    elements: str
    default: []
  kubeconfig:
    description: The cluster's kubeconfig. With it, each node group must also have its desired number of ready nodes.
    type: str
    default: ''
  timeout:
    description: Seconds to wait for the node groups, and again for the add-ons.
    type: int
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._eks
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   nodegroups: The node groups, as `eks_nodegroup_info` lists them.

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.eks.readiness import await_readiness

ARGUMENT_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "nodegroups": {"type": "list", "elements": "str", "required": True},
    "addons": {"type": "list", "elements": "str", "default": []},
    "kubeconfig": {"type": "str", "default": ""},
    "timeout": {"type": "int", "required": True},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, await_readiness)


if __name__ == "__main__":
    main()
