#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _validate_scope
short_description: Internal. Reject tags and limits that would leave the job of a playbook incomplete
description:
  - Compares C(--tags), C(--skip-tags) and C(--limit) with what a playbook of this collection declares.
  - If another playbook imports it, unknown tags are accepted as that playbook's own, and the run may skip it entirely.
  - Also rejects blank settings that need a value, because it is the first task of every playbook.
  - Run it once, in a play on C(localhost:all). It discards the proofs of M(lambdafs.cluster._guard) from earlier
    playbooks of the run.
options:
  playbook:
    description: File name of the playbook, without C(.yml).
    type: str
    required: true
  whole:
    description: The tag that selects the whole job, if there is one.
    type: str
  parts:
    description: Tags that select a part of the default job that is complete in itself.
    type: list
    elements: str
    default: []
  extras:
    description: Tags that select something that does not run by default.
    type: list
    elements: str
    default: []
  alone:
    description: The tags in O(parts) and O(extras) that cannot be combined with other tags.
    type: list
    elements: str
    default: []
  skippable:
    description: Tags that C(--skip-tags) accepts.
    type: list
    elements: str
    default: []
  internal:
    description: All other tags on the playbook's tasks. C(--tags) rejects them.
    type: list
    elements: str
    default: []
  hosts:
    description: Groups and hosts that C(--limit) must include completely.
    type: list
    elements: str
    default: []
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
#   problems: One line for each problem, with what was found, what was expected and what to do.
#   playbook: The value of `playbook`.
#   tags: The playbook's tags that the run selects, or `all`. Empty if the run skips the playbook.
#   is_complete: Whether the run has no limit, and skips no tag except `verify`.
