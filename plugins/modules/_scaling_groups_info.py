#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""List launch templates and Auto Scaling groups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _scaling_groups_info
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
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   launch_templates: The launch templates that have the cluster's tags, with all keys that AWS returns. `latest`
#     contains the data of the latest version.
#   auto_scaling_groups: The Auto Scaling groups that have the cluster's tags, with all keys that AWS returns.
#   taken: Resources that have one of the names but lack the cluster's tags.
#   taken.kind: Type of the resource.
#   taken.name: Name of the resource.
#   taken.tags: Tags of the resource.
#   subnets (with `network=true`): The cluster's subnets.
#   security_groups (with `network=true`): The cluster's security groups.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.scaling.groups import listing, run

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
