#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""List launch templates and Auto Scaling groups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: scaling_groups_info
version_added: 0.1.0
short_description: Internal. List a cluster's launch templates, Auto Scaling groups, subnets and security groups
description:
  - Lists launch templates and Auto Scaling groups by name, and the cluster's subnets and security groups.
  - M(amazon.aws.autoscaling_group_info) and M(amazon.aws.ec2_launch_template_info) list one resource type per task, and
    do not distinguish the cluster's resources from others with the same name.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  templates:
    description: Names of the launch templates.
    type: list
    elements: str
    required: true
  groups:
    description: Names of the Auto Scaling groups.
    type: list
    elements: str
    required: true
  network:
    description: Whether to also list the cluster's subnets and security groups.
    type: bool
    default: true
    version_added: 0.2.0
extends_documentation_fragment:
  - lambdafs.cluster.deployment
  - lambdafs.cluster.attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: List the Auto Scaling group of the λFS clients
  lambdafs.cluster.scaling_groups_info:
    region: us-east-1
    cluster_name: lambdafs
    templates: [lambda_fs_clients]
    groups: [lambda_fs_clients_ags]
  register: scaling
"""

RETURN = r"""
launch_templates:
  description:
    - The launch templates that have the cluster's tags, with all keys that AWS returns. C(latest) contains the data of
      the latest version.
  returned: always
  type: list
  elements: dict
auto_scaling_groups:
  description: The Auto Scaling groups that have the cluster's tags, with all keys that AWS returns.
  returned: always
  type: list
  elements: dict
taken:
  description: Resources that have one of the names but lack the cluster's tags.
  returned: always
  type: list
  elements: dict
  contains:
    kind:
      description: Type of the resource.
      type: str
      sample: launch template
    name:
      description: Name of the resource.
      type: str
      sample: lambda_fs_clients
    tags:
      description: Tags of the resource.
      type: dict
      sample: {"Cluster": "other"}
subnets:
  description: The cluster's subnets.
  returned: with O(network=true)
  type: list
  elements: dict
security_groups:
  description: The cluster's security groups.
  returned: with O(network=true)
  type: list
  elements: dict
"""

from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.scaling.groups import listing, run

OPTIONS = {
    "templates": {"type": "list", "elements": "str", "required": True},
    "groups": {"type": "list", "elements": "str", "required": True},
    "network": {"type": "bool", "default": True},
}


@reports_errors
def main() -> None:
    """Run the module."""
    run(OPTIONS, listing)


if __name__ == "__main__":
    main()
