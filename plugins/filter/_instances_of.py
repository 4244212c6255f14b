# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _instances_of."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _instances_of
version_added: 0.3.0
short_description: Select the instances of some tiers (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: components
options:
  _input:
    description: The deployment's instances.
    type: list
    elements: dict
    required: true
  components:
    description: Values of the tag C(Component), or V(unknown).
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ instances | lambdafs.cluster._instances_of(['ZooKeeperVM']) }}"
"""

RETURN = r"""
_value:
  description: The instances whose tag or name has one of the components.
  type: list
  elements: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._power_plan import instances_of


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_instances_of": instances_of}
