# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _zookeeper_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _zookeeper_plan
version_added: 0.2.0
short_description: Decide which ZooKeeper servers to start, add or restart (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: hosts, live, metrics
options:
  _input:
    description: The result of P(lambdafs.cluster.zookeeper_servers#filter).
    type: list
    elements: dict
    required: true
  hosts:
    description:
      - By host, C(state), C(config_written), C(units_written), C(was_established) and C(needs_restart).
    type: dict
    required: true
  live:
    description: The result of M(lambdafs.cluster.zookeeper_info), or an empty dictionary before the first query.
    type: dict
    required: true
  metrics:
    description: Whether the servers export Prometheus metrics.
    type: bool
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ servers | lambdafs.cluster._zookeeper_plan(hosts, live, true) }}"
"""

RETURN = r"""
_value:
  description:
    - C(steps).
    - After the ensemble was queried, also C(established), C(serving), C(member_hosts), C(joined),
      C(initial_members) and C(mixed_data).
    - After every host has recorded whether it needs a restart, also C(pending).
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper._plan import zookeeper_plan


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name and function."""
        return {"_zookeeper_plan": zookeeper_plan}
