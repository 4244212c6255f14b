"""The role experiment applies a point of its axis to real files, and saves what repeats the experiment."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.tuning import UNLABELED
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_files import parse

from tests.unit.static_hosts import play, write_inventory

pytestmark = pytest.mark.slow

FILES = ("hdfs-site.xml", "core-site.xml")
APPLY = """
- hosts: lambdafs
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: lambdafs.cluster.experiment, tasks_from: configure_lambdafs.yml}
    - ansible.builtin.include_role: {name: lambdafs.cluster.file_system, tasks_from: namenode_config.yml}
      vars: {_file_system_temporary_properties: "{{ __experiment_run.namenode_properties }}"}
- hosts: hopsfs
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: lambdafs.cluster.experiment, tasks_from: configure_hopsfs.yml}
"""
PLAN = """
- hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - ansible.builtin.import_role: {name: lambdafs.cluster.experiment}
"""
EXPERIMENT = "systems: lambdafs\nclients: 0\noperations: write\naxis: {eks_openwhisk_namenode_limit: [1, 2]}\n"
SETTINGS = """
lambdafs_size: trial
lambdafs_random_http_percent: "{{ 2 * mine }}"
mine: 4
num_ndb_datanodes: 6
zookeeper_jvm_heap_size: 300
eks_openwhisk_namenode_limit: 5
lambdafs_client_count: 1
lambdafs_cluster_name: private
lambdafs_software: /private/bundle
lambdafs_ndb_password: private-password
lambdafs_operator_cidrs: [192.0.2.1/32]
lambdafs_eks_admins: ["arn:aws:iam::123456789012:user/private"]
benchmark_java_options:
  [-Xss2m, -XX:MaxDirectMemorySize=107374182400, -Dtoken=private, -javaagent:/Users/private/agent.jar]
eks_openwhisk_values: {whisk: {ingress: {apiHostName: private.example.org}}, nginx: {workerProcesses: 2}}
file_system_namenode_properties:
  hdfs_site: {serverless.mine: lru, serverless.openwhisk.auth: private, my.role: "arn:aws:iam::123456789012:root"}
  core_site:
    my.size: "{{ vaulted }}"
    ssl.keystore.pass: 271828
"""


def test_a_point_reaches_the_files_of_clients_and_namenodes(tmp_path):
    series = read_experiment(b"clients: 0\noperations: write\naxis: {dfs.mine: lru}", "x.yml") | {"deployment": {}}
    (point,) = plan_of(series, [])["systems"]["lambdafs"]["sizes"]
    directories = [tmp_path / name for name in ("lambdafs", "hopsfs", "hopsfs-namenode", "namenode")]
    for directory in directories:
        directory.mkdir()
    hosts = {"driver_lambdafs": ["lambdafs"], "driver_hopsfs": ["hopsfs"], "namenode_hopsfs": ["hopsfs-namenode"]}
    variables = {
        "lambdafs_eks": False,
        "driver_vm_conf_dir": str(directories[0]),
        "__experiment_run": point["runs"][0],
        "__experiment_hopsfs_conf_dir": f"{tmp_path}/{{{{ item }}}}",
        "__experiment_hopsfs_addresses": ["127.0.0.1:8020"],
        "__file_system_dir": str(directories[3]),
        "__file_system_namenode_files": [
            {"path": str(directories[3] / name), "format": "xml", "properties": {}} for name in FILES
        ],
    }
    (tmp_path / "apply.yml").write_text(APPLY, encoding="utf-8")
    code, output = play(tmp_path / "apply.yml", write_inventory(tmp_path, hosts), "-e", json.dumps(variables))
    assert code == 0, output
    found = [parse((one / name).read_text(encoding="utf-8"), "xml") for one in directories for name in FILES]
    assert [properties["dfs.mine"] for properties in found] == ["lru"] * 8
    assert ["fs.default.name" in properties for properties in found[3:6:2]] == [True, False]


def planned(directory: Path, *arguments: str) -> Path:
    """Plan the experiment `mine` on own machines; returns its results."""
    (directory / "plan.yml").write_text(PLAN, encoding="utf-8")
    inventory = write_inventory(directory, {"driver_lambdafs": ["driver"]})
    own = f"lambdafs_cloud=none experiment_dir={directory}"
    code, output = play(directory / "plan.yml", inventory, "-e", own, *arguments)
    assert code == 0, output
    return directory / "mine"


def test_the_results_repeat_the_experiment_and_reveal_nothing_private(tmp_path):
    author, colleague = tmp_path / "author", tmp_path / "colleague"
    (author / "group_vars").mkdir(parents=True)
    colleague.mkdir()
    (author / "password").write_text("vault", encoding="ascii")
    encrypted = VaultLib().encrypt("private", VaultSecret(b"vault")).decode()
    (author / "group_vars" / "all.yml").write_text(f"{SETTINGS}vaulted: !vault {json.dumps(encrypted)}\n", "utf-8")
    (author / "group_vars" / "driver_lambdafs.yml").write_text("hopsfs_namenode_heap_mb: 512", encoding="ascii")
    (author / "mine.yml").write_text(EXPERIMENT, encoding="utf-8")
    first = planned(author, "-e", f"experiment_file={author}/mine.yml", f"--vault-password-file={author}/password")
    text = (first / "repeat" / "settings.yml").read_text(encoding="utf-8")
    defaults = {name: value for own in UNLABELED.values() for name, value in own.items()}
    del defaults["eks_openwhisk_namenode_limit"], defaults["scale_out"], defaults["hopsfs_namenode_heap_mb"]
    assert yaml.safe_load(text) == defaults | {
        "benchmark_java_options": ["-Xss2m", "-XX:MaxDirectMemorySize=107374182400"],
        "eks_openwhisk_values": {"whisk": {"ingress": {}}, "nginx": {"workerProcesses": 2}},
        "file_system_namenode_properties": {"hdfs_site": {"serverless.mine": "lru"}, "core_site": {}},
        "lambdafs_ndb_datanode_count": 6,
        "lambdafs_random_http_percent": 8,
        "lambdafs_size": "trial",
        "zookeeper_heap_mb": 300,
    }
    for name in ("file_system_namenode_properties.core_site.my.size", "-javaagent in", "hopsfs_namenode_heap_mb"):
        assert f"harmless: {name}" in text
    repeat = first / "repeat"
    second = planned(colleague, "-e", f"@{repeat}/settings.yml", "-e", f"experiment_file={repeat}/experiment.yml")
    before, after = (json.loads((one / "experiment.json").read_text(encoding="utf-8")) for one in (first, second))
    before["deployment"]["tuning"] |= {"eks_openwhisk_namenode_limit": None}
    del before["deployment"]["tuning"]["benchmark_java_options"][2:]
    after["deployment"]["tuning"]["eks_openwhisk_namenode_limit"] = None  # the axis replaces it
    assert after == before
