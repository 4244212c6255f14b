#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Wait for Auto Scaling groups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _scaling_groups_wait
short_description: Internal. Wait until Auto Scaling groups reach their desired capacity
description:
  - Waits until each group has exactly its desired number of healthy instances in service, no instance is launching or
    terminating, and no instance refresh is in progress.
  - On timeout, the module fails and reports what is missing and the status message of the last failed scaling activity.
  - In check mode, it checks once and does not wait.
  - M(amazon.aws.autoscaling_group) waits for only one group per task, and does not wait for an instance refresh.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  await_spot:
    description:
      - Whether to wait for Spot capacity until O(timeout), and then return C(spot_shortages) instead of failing.
    type: bool
    default: false
  groups:
    description: Names of the Auto Scaling groups. They must have the cluster's tags.
    type: list
    elements: str
    required: true
  timeout:
    description: Seconds to wait.
    type: int
    default: 600
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   spot_shortages (if there is such a group, with `await_spot`): EC2's words for each group that still lacks Spot
#     Instances.
#   states: The state of each group, by group name.
#   states.group: The group, with all keys that AWS returns.
#   states.refresh: The group's latest instance refresh, as AWS returns it. Empty if it never had one.
#   states.lacks: In check mode, why the group is not ready yet. Otherwise empty.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.scaling.groups import run, wait

OPTIONS = {
    "await_spot": {"type": "bool", "default": False},
    "groups": {"type": "list", "elements": "str", "required": True},
    "timeout": {"type": "int", "default": 600},
}


@reports_errors
def main() -> None:
    """Run the module."""
    run(OPTIONS, wait)


if __name__ == "__main__":
    main()
