# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _ndb_stopped_resize_problems."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _ndb_stopped_resize_problems
version_added: 0.3.0
short_description: Check that stopped data nodes can start on another instance type (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: nominal_mib
options:
  _input:
    description: The saved copy of C(config.ini); empty if there is none.
    type: str
    required: true
  nominal_mib:
    description: The memory of the instance type.
    type: int
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ config | lambdafs.cluster._ndb_stopped_resize_problems(16384) }}"
"""

RETURN = r"""
_value:
  description: A message for each problem.
  type: list
  elements: str
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._memory_checks import stopped_resize_refusals


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_ndb_stopped_resize_problems": stopped_resize_refusals}
