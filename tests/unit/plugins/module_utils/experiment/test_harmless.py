"""The allow-list for publication."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.secret_parts import Secret
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.axis import CONCURRENCY, LIMIT
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.harmless import (
    Harmless,
    Placeholders,
    harmless_part,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.shared_settings import with_tuning
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.tuning import deployment_tuning
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.settings import aws_settings
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import ROLES, read_role_options

ROOT = Path(__file__).parents[5]
DIGEST = f"sha256:{'ab' * 32}"
HARMLESS = r"""
lambdafs_size: trial
lambdafs_ndb_datanode_instance_type: r6in.12xlarge
ndb_mgmd_data_memory: 80G
ndb_mgmd_extra_parameters: {MaxNoOfTables: 4096, ThreadConfig: "ldm={count=4,cpubind=1-4},tc={count=2}"}
ndb_sql_extra_settings: {innodb_buffer_pool_size: 32M, performance_schema: "OFF"}
zookeeper_extra_settings: {snapCount: 100000}
zookeeper_heap_mb: "{{ (ansible_memtotal_mb / 2) | int }}"
eks_openwhisk_idle_container: 60 minutes
eks_openwhisk_values: {nginx: {workerProcesses: 2}, scheduler: {enabled: true}}
eks_openwhisk_invoker_options: -Xss1m -Dwhisk.spi.LogStoreProvider=org.apache.openwhisk.core.LogDriverLogStoreProvider
benchmark_java_options:
  [-XX:+UseG1GC, -Xmx4g, -XX:MaxDirectMemorySize=107374182400, -Djava.net.preferIPv4Stack=true, -Dcache.size=5]
driver_vm_properties:
  hdfs_site:
    dfs.blocksize: 137438953472
    dfs.block.access.token.enable: false
    dfs.namenode.delegation.token.max-lifetime: 604800000
    dfs.storage.driver.class: io.hops.metadata.ndb.NdbStorageFactory
    prefetch.depth: 4
    serverless.default.loglevel: DEBUG
name: alice
axis: {mine.prefetch: [lru, 0.5]}
variants: {token cache: {properties: {mine.prefetch: 3}, jvm_options: [-Xss2m], settings: {spread: same}}}
settings: {workload_extra: {benchmark.random.seed: 4108050209}}
prepare: {subtree_root: /benchmark}
metrics: {token_hits: 'prefetch hits=(\d+)', wait: 'p99 wait: ([0-9.]+) ms'}
"""


def test_harmless_values_survive():
    document = yaml.safe_load(HARMLESS)
    assert harmless_part(document) == Harmless(document, [])


def test_the_included_experiments_are_harmless():
    files = list(ROOT.glob("roles/experiment/files/*.yml"))
    assert files
    assert [name for file in files for name in harmless_part(yaml.safe_load(file.read_bytes())).omitted] == []


@pytest.mark.parametrize(
    ("document", "kept", "name"),
    [
        ({"lambdafs_ndb_database": "alice"}, {}, "lambdafs_ndb_database"),
        ({"zookeeper_heap_mb": Secret(300)}, {}, "zookeeper_heap_mb"),
        ({"workload_extra": {"ssl.keystore.pass": 1234}}, {"workload_extra": {}}, "workload_extra.ssl.keystore.pass"),
        ({"workload_extra": {"fs.payer": 123456789012}}, {"workload_extra": {}}, "workload_extra.fs.payer"),
        ({"workload_extra": {"hadoop.proxyuser.alice.size": 1}}, {"workload_extra": {}}, "a key of workload_extra"),
        ({"workload_extra": {"db.example.edu": 1}}, {"workload_extra": {}}, "a key of workload_extra"),
        (
            {"jvm_options": ["-Xloggc:/users/alice/gc.log", "-Xmx1g"]},
            {"jvm_options": ["-Xmx1g"]},
            "-Xloggc in jvm_options",
        ),
        ({"jvm_options": ["-Duser.name=alice"]}, {"jvm_options": []}, "-Duser.name in jvm_options"),
        ({"jvm_options": ["-Dalice"]}, {"jvm_options": []}, "an item in jvm_options"),
        ({"prepare": {"subtree_root": "/alice"}}, {"prepare": {}}, "prepare.subtree_root"),
        ({"metrics": {"hits": r"user=alice (\d+)"}}, {"metrics": {}}, "metrics.hits"),
        ({"images": [f"registry.example.edu/namenode@{DIGEST}"]}, {"images": [DIGEST]}, "images"),
    ],
)
def test_anything_else_is_omitted_and_named(document: dict[str, Any], kept: dict[str, Any], name: str) -> None:
    assert harmless_part(document) == Harmless(kept, [name])


def test_equal_values_get_the_same_placeholder():
    placeholders, options = Placeholders(), ["-Xloggc:/a", "-Xmx1g"]
    manifest = {
        "vms": {"one": {"ansible_processor_vcpus": 2}, "two": {}},
        "settings": {"benchmark_followers": ["two"]},
        "labels": {"tuning": {"benchmark_java_options": json.dumps(options)}},
    }
    assert harmless_part(manifest, placeholders).value == {
        "vms": {"omitted-1": {"ansible_processor_vcpus": 2}, "omitted-2": {}},
        "settings": {"benchmark_followers": ["omitted-2"]},
        "labels": {"tuning": {"benchmark_java_options": '["omitted-3", "-Xmx1g"]'}},
    }
    assert harmless_part({"jvm_options": options}, placeholders).value == {"jvm_options": ["omitted-3", "-Xmx1g"]}


def test_the_tuning_in_effect_is_valid_on_own_machines_too():
    tuning = deployment_tuning({}, {"room": 3, "concurrency": 4})
    settings = with_tuning({CONCURRENCY: 0, "hopsfs_namenode_heap_mb": 512}, {"deployment": {"tuning": tuning}})
    assert harmless_part(settings).value == tuning | {CONCURRENCY: 4, LIMIT: 0, "hopsfs_namenode_heap_mb": 512}
    assert aws_settings(read_role_options(ROLES)).isdisjoint(settings)
