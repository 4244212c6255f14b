#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _guard
short_description: Internal. Require proof that a check passed on every host before a destructive step
description:
  - Ansible continues with the next play when a host is unreachable, even with C(any_errors_fatal), and C(--limit) or
    C(--start-at-task) can skip a check. A check in a separate play therefore does not protect a later play.
  - End the check with O(state=passed), and start the destructive step with O(state=required).
  - The proof is kept on the control node until the run ends or M(lambdafs.cluster._validate_scope) starts another
    playbook. It is not a variable, so a fact cache or C(-e) cannot supply it.
options:
  name:
    description: Name of the check, shown in the error message.
    type: str
    required: true
  state:
    description:
      - V(passed) records that the check passed on the current host. With C(run_once), that is the first host only.
      - V(required) fails unless all O(hosts) have recorded it.
    type: str
    choices: [passed, required]
    required: true
  hosts:
    description: Inventory names of the affected hosts. Required with O(state=required). An empty list passes.
    type: list
    elements: str
  action:
    description: What is refused without proof. It completes the sentence "Refusing to ...".
    type: str
    default: continue
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.controller
  - ansible.builtin.action_common_attributes
  - ansible.builtin.action_common_attributes.conn
  - ansible.builtin.action_common_attributes.flow
attributes:
  platform:
    platforms: all
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   missing (with `state=required`): The hosts without proof.
