# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _pending_sizing."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _pending_sizing
version_added: 0.3.0
short_description: List the settings that are not remembered yet (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: instances, checked, volumes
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
  checked:
    description: IDs of the instances whose new type has passed its checks.
    type: list
    elements: str
    required: true
  volumes:
    description: The planned modifications that EC2 has not accepted.
    type: list
    elements: dict
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ tiers | lambdafs.cluster._pending_sizing(instances, [], plan.modify) }}"
"""

RETURN = r"""
_value:
  description: The option C(pending) of M(lambdafs.cluster.deployment_sizing).
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._pending_sizing import pending_sizing


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_pending_sizing": pending_sizing}
