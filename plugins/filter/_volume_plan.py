# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _volume_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _volume_plan
version_added: 0.2.0
short_description: Decide which EBS volumes to modify (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: instances, volumes, tags, deferred
options:
  _input:
    description: The tiers, as for P(lambdafs.cluster.instance_plan#filter).
    type: list
    elements: dict
    required: true
  instances:
    description: The deployment's instances.
    type: list
    elements: dict
    required: true
  volumes:
    description: The deployment's volumes.
    type: list
    elements: dict
    required: true
  tags:
    description: The tags of the deployment's security group.
    type: dict
    required: true
  deferred:
    description: IDs of the volumes that EC2 cannot modify yet.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ tiers | lambdafs.cluster._volume_plan(instances, volumes, group.tags) }}"
"""

RETURN = r"""
_value:
  description: C(modify), C(grow), C(notes) and C(problems).
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._volume_plan import volume_plan


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name and function."""
        return {"_volume_plan": volume_plan}
