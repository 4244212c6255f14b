"""The estimate of a data node's memory, against a real one with locked pages."""

from __future__ import annotations

import psutil
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import data_node_parameters

from tests.ndb.cluster import FIRST_DATA_NODE, LAST_API_SLOT, MANAGER, NdbCluster

# The role's defaults, with small files
GIVEN = {
    "LockPagesInMainMemory": 1,
    "MaxNoOfConcurrentIndexOperations": 30000,
    "MaxNoOfConcurrentScans": 500,
    "MaxNoOfConcurrentTransactions": 10000,
    "NoOfFragmentLogParts": 8,
    "NoOfFragmentLogFiles": 3,
    "FragmentLogFileSize": "4M",
}


@pytest.mark.parametrize(
    ("memory_mb", "cpus", "sizes"), [(2048, 2, {}), (131072, 16, {"DataMemory": "80M", "DiskPageBufferMemory": "64M"})]
)
def test_the_estimate_is_slightly_above_the_resident_memory(ndb_programs, tmp_path, memory_mb, cpus, sizes):
    with NdbCluster(ndb_programs, tmp_path, data_nodes=1) as cluster:
        cluster.parameters, estimate = data_node_parameters(GIVEN | sizes, memory_mb, cpus, 20)
        slots = "".join(f"[api]\nNodeId={number}\n" for number in range(LAST_API_SLOT + 1, 256))
        cluster.config.write_text(cluster.config_text().replace("Replicas=2", "Replicas=1") + slots, encoding="utf-8")
        cluster.launch(MANAGER)
        cluster.launch(FIRST_DATA_NODE)
        cluster.wait_started()
        (node,) = (one for one in psutil.Process().children() if one.cmdline() == cluster.command(FIRST_DATA_NODE))
        assert 0.85 * estimate < node.memory_info().rss <= estimate
