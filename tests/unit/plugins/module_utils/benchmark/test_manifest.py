"""The manifest of a benchmark's results."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark import manifest

HOSTVARS = {
    "zookeeper-0": {"ec2_instance_type": "r5.4xlarge", "ec2_image_id": "ami-1"},
    "zookeeper-1": {"ec2_instance_type": "r5.4xlarge", "ec2_image_id": "ami-1"},
    "elsewhere": {},
}


def test_tiers_are_described_by_count_type_and_image() -> None:
    facts = {"benchmark": "write", "tiers": {"zookeeper": ["zookeeper-0", "zookeeper-1", "elsewhere"], "ndb_sql": []}}
    assert manifest.benchmark_manifest(facts, HOSTVARS) == {
        "format": 1,
        "benchmark": "write",
        "tiers": {
            "zookeeper": {"count": 3, "instance_types": ["r5.4xlarge"], "images": ["ami-1"]},
            "ndb_sql": {"count": 0, "instance_types": [], "images": []},
        },
    }


def test_secrets_are_removed_at_any_depth() -> None:
    settings = {
        "lambdafs_ndb_password": "hidden",
        "lambdafs_ndb_user": "hops",
        "eks_openwhisk_auth_system": "hidden",
        "lambdafs_eks_authentication_mode": "API",
        "tree": [{"serverless.openwhisk.auth": "hidden", "api_token": "hidden", "name": "x"}],
        "ssh_private_key": "hidden",
        "lambdafs_ssh_private_key_file": "/home/ubuntu/.ssh/id_ed25519",
    }
    assert manifest.without_secrets(settings) == {
        "lambdafs_ndb_user": "hops",
        "lambdafs_eks_authentication_mode": "API",
        "tree": [{"name": "x"}],
        "lambdafs_ssh_private_key_file": "/home/ubuntu/.ssh/id_ed25519",
    }


def test_the_input_is_not_modified() -> None:
    given = {"tiers": {}, "settings": {"password": "hidden"}}
    manifest.benchmark_manifest(given, {})
    assert given == {"tiers": {}, "settings": {"password": "hidden"}}


def test_spot_instances_are_counted_in_the_tiers_that_have_any():
    hostvars = {"a": {"ec2_instance_lifecycle": "spot"}, "b": {}, "c": {}}
    tiers = manifest.benchmark_manifest({"tiers": {"clients": ["a", "b"], "driver": ["c"]}}, hostvars)["tiers"]
    assert [tier.get("spot") for tier in tiers.values()] == [1, None]


def published(system: str, benchmark: str, **operations: int) -> dict[str, Any]:
    """The outcome of a run with 300 samples."""
    outcome = {
        "latency_ms": {"count": 300, "mean": 1.4, "p50": 1.0, "p95": 7.0, "p99": 7.0},
        "latency_counts": {"1.0": 280, "7.0": 20},
        "operations": operations,
    }
    facts = {"system": system, "benchmark": benchmark, "outcome": outcome, "tiers": {}}
    return dict(manifest.benchmark_manifest(facts, {})["outcome"])


def test_the_latencies_of_lambdafs_include_its_operations_of_0_ms() -> None:
    found = published("lambdafs", "stat", successful=1000)
    assert found["latency_ms"] == {"count": 1000, "mean": 0.42, "p50": 0, "p95": 1, "p99": 7, "samples": "operations"}
    assert found["latency_counts"] == {"0.0": 700, "1.0": 280, "7.0": 20}
    assert published("hopsfs", "stat", successful=300)["latency_ms"]["p95"] == 7


@pytest.mark.parametrize(
    ("system", "benchmark_name", "operations"),
    [
        ("lambdafs", "write", {"successful": 300}),
        ("lambdafs", "random_workload", {}),
        ("hopsfs", "stat", {"successful": 150}),
    ],
)
def test_samples_that_are_not_of_the_operations_have_no_percentiles(
    system: str, benchmark_name: str, operations: dict[str, int]
) -> None:
    found = published(system, benchmark_name, **operations)["latency_ms"]
    assert found.keys() == {"count", "mean", "samples"}
    assert found["samples"] != "operations"
