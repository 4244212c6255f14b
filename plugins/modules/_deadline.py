#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _deadline
short_description: Internal. Plan, move, report or remove the deadline of a deployment
description:
  - M(community.aws.stepfunctions_state_machine_execution) cannot find the running executions, or move a deadline while
    another task runs.
options:
  operation:
    description:
      - V(plan) checks the deadline, and returns how its IAM role and state machine have to change.
      - V(move) restarts the timer now, and every minute until the playbook ends. That is not reported as a change.
      - V(report) returns the state of the timer.
      - V(remove) aborts the timer and deletes the state machine.
    type: str
    choices: [plan, move, report, remove]
    required: true
  stop_after:
    description: A duration such as V(8h), V(never), or empty for the duration that the deployment has.
    type: str
    default: ""
  eks_cluster_name:
    description: Name of the deployment's EKS cluster.
    type: str
    default: ""
  datanode_type:
    description: The instance type of new NDB data nodes, if there are any.
    type: str
    default: ""
  tags:
    description: Tags of the IAM role and the state machine.
    type: dict
    default: {}
  timeout:
    description: Seconds that each step of the stop waits for its instances.
    type: int
    default: 600
  extend:
    description: If V(false), O(operation=move) only starts a timer if none is running, and does not restart it later.
    type: bool
    default: true
  wait:
    description: Whether O(operation=move) waits for a stop that is in progress. Otherwise it fails.
    type: bool
    default: false
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.deployment.kinds import EKS_SPEC, OWNER_SPEC
from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.deadline.module import perform

ARGUMENT_SPEC = {
    **OWNER_SPEC,
    **EKS_SPEC,
    "operation": {"type": "str", "choices": ["plan", "move", "report", "remove"], "required": True},
    "stop_after": {"type": "str", "default": ""},
    "datanode_type": {"type": "str", "default": ""},
    "tags": {"type": "dict", "default": {}},
    "timeout": {"type": "int", "default": 600},
    "extend": {"type": "bool", "default": True},
    "wait": {"type": "bool", "default": False},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, perform)


if __name__ == "__main__":
    main()
