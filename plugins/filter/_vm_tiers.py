# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _vm_tiers."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _vm_tiers
version_added: 0.2.0
short_description: Describe the tiers of VMs that the settings ask for (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: images
options:
  _input:
    description: The C(lambdafs_*) variables of the tiers, by name.
    type: dict
    required: true
  images:
    description: The selected images by tier.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ settings | lambdafs.cluster._vm_tiers(images) }}"
"""

RETURN = r"""
_value:
  description: The input of P(lambdafs.cluster.instance_plan#filter).
  type: list
  elements: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._tiers import vm_tiers


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_vm_tiers": vm_tiers}
