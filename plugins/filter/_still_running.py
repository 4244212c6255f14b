# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _still_running."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _still_running
version_added: 0.3.0
short_description: Name the instances that a stop has missed (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: members, tags, owner
options:
  _input:
    description: The deployment's instances.
    type: list
    elements: dict
    required: true
  members:
    description: The instances in the deployment's security groups.
    type: list
    elements: dict
    required: true
  tags:
    description: The tiers that were stopped.
    type: list
    elements: str
    required: true
  owner:
    description: The tags C(Cluster) and C(Project).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ instances | lambdafs.cluster._still_running(members, ['ndb'], owner) }}"
"""

RETURN = r"""
_value:
  description: A phrase for each instance.
  type: list
  elements: str
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._power_plan import still_running


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_still_running": still_running}
