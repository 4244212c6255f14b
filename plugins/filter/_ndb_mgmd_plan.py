# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _ndb_mgmd_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _ndb_mgmd_plan
version_added: 0.2.0
short_description: Decide which NDB management servers to restart (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _input:
    description: By host of the play, C(state), C(state_is_current), C(configuration) and C(units_written).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ hosts | lambdafs.cluster._ndb_mgmd_plan }}"
"""

RETURN = r"""
_value:
  description: C(steps), with the hosts on which each step is pending.
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._mgmd_plan import mgmd_plan


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name and function."""
        return {"_ndb_mgmd_plan": mgmd_plan}
