"""The problems that the verify entry points report."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.verification import (
    ndb_node_problems,
    ndb_schema_problems,
)

TABLE = {"name": "inodes", "engine": "NDBCLUSTER", "fragments": 2}
SCHEMA = {"missing": [], "drift": {}, "tables": [TABLE], "version": "3", "version_wanted": "3"}


def test_a_healthy_cluster_has_no_problems():
    assert ndb_node_problems({"met": True, "newcomer_ids": [], "outdated_ids": []}, {"skipped": True}) == []
    assert ndb_schema_problems(SCHEMA) == []


def test_every_unhealthy_node_is_reported():
    data_nodes = {"met": False, "msg": "3 is down", "newcomer_ids": [5], "outdated_ids": [4]}
    assert ndb_node_problems(data_nodes, {"met": False, "msg": "145 is down"}) == [
        "3 is down",
        "145 is down",
        "data node 5 has no node group yet, expected one",
        "data node 4 runs with an old configuration, expected the newest",
    ]


def test_every_problem_of_a_schema_is_reported():
    table = TABLE | {"engine": "InnoDB", "fragments": 0}
    schema = SCHEMA | {"missing": ["leases"], "drift": {"blocks": []}, "tables": [table], "version": None}
    assert ndb_schema_problems(schema) == [
        "leases is missing",
        "blocks differs from its version",
        "inodes is not in NDB",
        "inodes has no fragment",
        "the version is none",
    ]
