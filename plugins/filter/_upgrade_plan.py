# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _upgrade_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _upgrade_plan
version_added: 0.2.0
short_description: Describe what an upgrade changes (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: ndb, openwhisk
options:
  _input:
    description: By ZooKeeper host, C(state) and C(ensemble); V(null) if not inspected.
    type: dict
    required: true
  ndb:
    description: By NDB host, C(state) and C(cluster); V(null) if not inspected.
    type: dict
    required: true
  openwhisk:
    description: The registered results C(releases), C(release_values), C(comparison) and C(git); empty if skipped.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ zookeeper | lambdafs.cluster._upgrade_plan(ndb, openwhisk) }}"
"""

RETURN = r"""
_value:
  description: C(lines), the report, and C(starting), the tiers whose upgrade is needed and has not started.
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._upgrade_plan import upgrade_plan


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name and function."""
        return {"_upgrade_plan": upgrade_plan}
