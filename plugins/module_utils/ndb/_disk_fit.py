# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which size of a data node fits the free space of its disk."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk import disk_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import (
    MIB,
    InvalidParameter,
    data_node_parameters,
    steady,
)

# The defaults of the role ndb_mgmd that differ from NDB's and affect the disk
_ROLE_PARAMETERS = {"NoOfFragmentLogParts": 8, "NoOfFragmentLogFiles": 16}


def largest_memory_mb(
    free_mb: int, at_most_mb: int, cpus: int, replicas: int, given: Mapping[str, Any] = _ROLE_PARAMETERS
) -> int | None:
    """The largest ndb_mgmd_datanode_memory_mb whose data node fits a disk; None if no size does.

    Args:
        free_mb: MiB that the data node may fill.
        at_most_mb: the size that the memory allows. It is returned unchanged if it fits.
        cpus: those of the smallest data node. Each thread takes memory from DataMemory, and so needs a larger size.
        replicas: leaves room for the node's share of a backup, which is written to the same disk; 0 leaves none.
        given: the data node parameters that are set.
    """
    memory_mb = at_most_mb
    while memory_mb > 0:
        try:
            parameters, _needed = data_node_parameters(given, memory_mb, cpus, 0)
        except InvalidParameter:  # too small to run
            return None
        if disk_of(parameters, replicas).needed <= free_mb * MIB:
            return memory_mb
        # All sizes that are rounded to the same value have the same parameters
        memory_mb = steady(memory_mb) - 1
    return None
