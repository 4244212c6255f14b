# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _ndb_datanode_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _ndb_datanode_plan
version_added: 0.2.0
short_description: Decide which NDB data nodes to start or restart (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: hosts, cluster, managers, replicas, data_dir
options:
  _input:
    description: The data nodes among the result of P(lambdafs.cluster.ndb_nodes#filter).
    type: list
    elements: dict
    required: true
  hosts:
    description: By host of the play, C(state) and C(unit_written).
    type: dict
    required: true
  cluster:
    description: The result of M(lambdafs.cluster.ndb_cluster_info) with C(generations).
    type: dict
    required: true
  managers:
    description: The result of M(lambdafs.cluster.ndb_datanode_info) on each management server.
    type: list
    elements: dict
    required: true
  replicas:
    description: The number of data nodes in a node group.
    type: int
    required: true
  data_dir:
    description: The C(DataDir) of the data nodes.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ nodes | lambdafs.cluster._ndb_datanode_plan(hosts, cluster, disks, 2, '/data') }}"
"""

RETURN = r"""
_value:
  description:
    - C(steps), C(known_ids), C(new_ids), C(established_play_ids), C(new_play_ids), C(deciding_hosts),
      C(lost_groups), C(lost_directories) and C(all_lost).
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._datanode_plan import datanode_plan


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name and function."""
        return {"_ndb_datanode_plan": datanode_plan}
