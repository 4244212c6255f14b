# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter ndb_needed_disk."""

from __future__ import annotations

DOCUMENTATION = r"""
name: ndb_needed_disk
version_added: 0.2.0
short_description: Estimate the disk space that a data node needs
description:
  - Estimates the disk space for the checkpoints and redo log of a data node on a VM of the given size. Unset parameters
    are sized for that VM in the same way as by M(lambdafs.cluster.ndb_config).
  - This filter is internal to the collection. Do not use it in your own playbooks.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: memory_mb, cpus, deployments, replicas
options:
  _input:
    description: Data node parameters, by their NDB names. An empty value counts as unset.
    type: dict
    required: true
  memory_mb:
    description: Memory of the VM in MiB.
    type: int
    required: true
  cpus:
    description: Number of CPUs of the VM.
    type: int
    required: true
  deployments:
    description: Number of NameNode deployments.
    type: int
    required: true
  replicas:
    description:
      - Number of replicas. If set, the estimate includes the data node's share of a backup of the full database.
    type: int
    default: 0
"""

EXAMPLES = r"""
- name: Show the disk space that a data node needs
  ansible.builtin.debug:
    msg: "{{ ({'DataMemory': '8G'} | lambdafs.cluster.ndb_needed_disk(32768, 8, 20)).needed_gib }} GiB"
"""

RETURN = r"""
_value:
  description:
    - C(data_memory) is the C(DataMemory) parameter. C(checkpoints_gib), C(redo_log_gib), C(backup_gib) and
      C(needed_gib) (their sum plus a margin) are in whole GiB.
  type: dict
  sample: {data_memory: 8G, checkpoints_gib: 13, redo_log_gib: 8, backup_gib: 0, needed_gib: 22}
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk import disk_of, in_gib
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import (
    InvalidParameter,
    data_node_parameters,
)


def ndb_needed_disk(
    given: Mapping[str, Any], memory_mb: int, cpus: int, deployments: int, replicas: int = 0
) -> dict[str, Any]:
    """See DOCUMENTATION.

    Raises:
        AnsibleFilterError: a parameter is out of range, or does not fit the VM.
    """
    try:
        parameters, _needed = data_node_parameters(given, int(memory_mb), int(cpus), int(deployments))
    except InvalidParameter as error:
        raise AnsibleFilterError(str(error)) from error
    disk = disk_of(parameters, int(replicas))
    return {
        "data_memory": parameters["DataMemory"],
        "checkpoints_gib": in_gib(disk.checkpoints),
        "redo_log_gib": in_gib(disk.redo_log),
        "backup_gib": in_gib(disk.backup),
        "needed_gib": in_gib(disk.needed),
    }


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Map the filter's name to its function."""
        return {"ndb_needed_disk": ndb_needed_disk}
