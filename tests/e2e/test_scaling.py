"""Clients and HopsFS NameNodes come and go, and run benchmarks.

The tests of this module share one deployment and build on each other, in the order in which they stand.
"""

from __future__ import annotations

import json
import re

import pytest

from tests.e2e.aws.scaling import (
    CLIENTS,
    NAMENODE_PORT,
    NAMENODES,
    answering,
    client_addresses,
    followers,
    identities,
    running,
    started,
)
from tests.e2e.harness.advice import advice
from tests.e2e.harness.result import Task
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import CHECKOUT, CLUSTER, SHORT_DRAIN
from tests.e2e.services import experiments
from tests.e2e.services.database import DATABASE, has_format_default, sql
from tests.e2e.services.drivers import DRIVER, HADOOP_CONF, HOPSFS_DRIVER, formats, on_driver
from tests.e2e.services.openwhisk import Platform

pytestmark = pytest.mark.e2e

SCALE = "playbooks/scale.yml"
OWN_DATABASE = "own_hopsfs"
SHORT = extra_vars(
    "benchmark_threads=2 benchmark_operations=4 benchmark_trials=1 benchmark_subtree_depth=1 benchmark_heap_gib=1",
    "benchmark_workload_threads=2 benchmark_workload_duration_ms=3000",
)


@pytest.fixture(scope="module")
def site(recorded):
    on_driver(recorded, "hdfs dfs -mkdir /kept")
    return recorded


def test_clients_come_and_nothing_else_changes(site):
    scaled = site.shell("ansible-playbook playbooks/scale.yml -e lambdafs_client_count=3").succeeded()
    clients = {host for host in scaled.changed if host.startswith("i-")}
    assert len(clients) == 3
    assert all(scaled.changed[client] for client in clients)
    # Drivers learn of their new peers
    assert set(scaled.changed) == {"localhost", DRIVER, HOPSFS_DRIVER, *clients}
    addresses = client_addresses(site)
    assert len(addresses) == 3
    assert [address for address in addresses if address not in followers(site)] == []


def test_clients_that_differ_are_repaired_and_the_others_skipped(site):
    edited, locked, intact = ((one["InstanceId"], one["PrivateIpAddress"]) for one in running(site, Component=CLIENTS))
    site.ssh(edited, f"echo export JAVA_HOME=/nowhere | sudo tee -a {HADOOP_CONF}/hadoop-env.sh")
    site.ssh(locked, f"sed -i '/ lambdafs {CLUSTER}$/d' ~/.ssh/authorized_keys")
    errors = site.play("playbooks/verify.yml", "--tags", "driver").failed().errors
    assert set(re.findall(r"[\d.]+\d", errors)) & {edited[1], locked[1], intact[1]} == {locked[1]}
    repaired = site.shell("ansible-playbook playbooks/scale.yml").succeeded()
    assert repaired.changed_hosts == {edited[0]: 1, locked[0]: 1}
    written = repaired.of_task(Task("Write Hadoop's configuration"))
    assert [vm[0] in written for vm in (edited, locked, intact)] == [True, True, False]


def test_clients_go_and_namenodes_of_hopsfs_serve_their_own_file_system(site):
    others = identities(running(site)) - identities(running(site, Component=CLIENTS))
    one_namenode = extra_vars("lambdafs_hopsfs_namenode_count=1")
    scaled = site.shell("ansible-playbook playbooks/scale.yml -e lambdafs_client_count=0", *one_namenode).succeeded()
    assert client_addresses(site) == []
    assert "ip:" not in followers(site)
    (namenode,) = {host for host in scaled.changed if host.startswith("i-")}
    assert set(scaled.changed) == {"localhost", DRIVER, HOPSFS_DRIVER, namenode}
    assert identities(running(site)) == others | {namenode}
    listed = on_driver(site, "hdfs dfs -mkdir /of-hopsfs && hdfs dfs -ls /", HOPSFS_DRIVER)
    assert "/of-hopsfs" in listed
    assert "/kept" not in listed


@pytest.mark.parametrize(("reader", "writer"), [(DRIVER, HOPSFS_DRIVER), (HOPSFS_DRIVER, DRIVER)])
def test_each_file_system_keeps_a_path_that_the_other_deletes(site, reader, writer):
    exists = "hdfs dfs -test -e /both/below; echo $?"
    for driver in (reader, writer):
        on_driver(site, "hdfs dfs -mkdir -p /both/below", driver)
    on_driver(site, "hdfs dfs -rm -r /both", writer)
    assert [on_driver(site, exists, driver) for driver in (reader, writer)] == ["0\n", "1\n"]
    on_driver(site, "hdfs dfs -rm -r /both", reader)


def test_a_stop_that_is_killed_after_the_namenodes_fails_verify_until_they_are_started(site):
    before_the_vms = Task("List the VMs and wait for any that are stopping")
    assert site.play_until_task("playbooks/stop.yml", 1, 0, "-e", SHORT_DRAIN, task=before_the_vms)
    refused = site.play("playbooks/verify.yml").rejected("start.yml")
    site.shell(advice(refused, "")).succeeded()
    assert "/of-hopsfs" in on_driver(site, "hdfs dfs -ls /", HOPSFS_DRIVER)


def test_vms_of_an_older_template_are_named_and_replaced_on_request(site):
    bigger = extra_vars("lambdafs_client_root_volume_gib=65")
    site.play(SCALE, *extra_vars("lambdafs_client_count=1", "lambdafs_hopsfs_namenode_count=2")).succeeded()
    (old,) = identities(running(site, Component=CLIENTS))
    others = identities(running(site)) - {old}
    kept = site.play(SCALE, *bigger).succeeded()
    assert re.search(rf"{old}[^\[]*aws_scaling_refresh", kept.text), kept.output[-6000:]
    assert identities(running(site, Component=CLIENTS)) == {old}
    site.shell(
        """ansible-playbook playbooks/scale.yml -e '{"aws_scaling_refresh": ["client_lambdafs"]}'""", *bigger
    ).succeeded()
    (new,) = identities(running(site, Component=CLIENTS))
    assert new != old
    assert identities(running(site)) == others | {new}
    assert client_addresses(site)[0] in followers(site)


def test_namenodes_of_hopsfs_restart_one_at_a_time(site):
    namenodes = running(site, Component=NAMENODES)
    assert len(namenodes) == 2
    for properties in ({"hdfs_site": {"dfs.replication": 2}}, {}):
        before = [started(site, one) for one in namenodes]
        with answering([one["PrivateIpAddress"] for one in namenodes], NAMENODE_PORT) as seen:
            site.play(
                "site.yml", "--tags", "driver", "-e", json.dumps({"driver_vm_properties": properties})
            ).succeeded()
        assert min(seen) == 1
        assert all(now != then for now, then in zip([started(site, one) for one in namenodes], before, strict=True))


def benchmarks(site):
    return sorted((site.state / "benchmarks").glob("2*"))


def test_a_benchmark_in_check_mode_runs_nothing(site):
    site.shell("ansible-playbook playbooks/benchmark.yml -e benchmark_name=write --check").succeeded()
    assert benchmarks(site) == []


@pytest.mark.parametrize(
    "command",
    [
        "ansible-playbook playbooks/benchmark.yml -e benchmark_name=create_subtree",
        "ansible-playbook playbooks/benchmark.yml -e benchmark_name=reads_v2 -e benchmark_paths_file=paths.txt",
        "ansible-playbook playbooks/benchmark.yml -e benchmark_name=random_workload",
    ],
    ids=["create_subtree", "reads_v2", "random_workload"],
)
def test_a_benchmark_runs_with_its_followers(site, command):
    if "paths.txt" in command:
        on_driver(site, "hdfs dfs -touchz /kept/one /kept/two")
        (site.checkout / "paths.txt").write_text("/kept/one\n/kept/two\n", encoding="utf-8")
    before = set(benchmarks(site))
    in_awx = "create_subtree" in command
    output = site.shell(command, *SHORT, *(("-e", "awx_job_id=1") if in_awx else ())).succeeded().text
    (results,) = set(benchmarks(site)) - before
    kept = f"lambdafs-results/benchmarks/{results.name}"
    assert (kept in output) == in_awx
    if in_awx:
        assert "outcome" in site.ssh(site.instance(DRIVER), f"cat ~ubuntu/{kept}/manifest.json")
    assert json.loads((results / "manifest.json").read_text(encoding="utf-8"))["outcome"]["problems"] == []
    assert len(list(results.glob("follower-*.log"))) == len(client_addresses(site)) > 0


def test_an_experiment_in_awx_keeps_earlier_results_and_leaves_no_stale_cache(site):
    definition = "systems: hopsfs_cache\nclients: 0\noperations: write\n"
    wanted = experiments.save_experiment(site, "cached", definition + experiments.ONE_SHORT_RUN + experiments.FEW_FILES)
    first_release = json.loads((CHECKOUT / "tests/unit/scripts/released/0.1.0.json").read_text(encoding="utf-8"))
    without_format = json.dumps(first_release["small/experiment.json"] | {"name": "cached"})
    experiments.results(site, "cached").mkdir(parents=True)
    (experiments.results(site, "cached") / "experiment.json").write_text(without_format, encoding="utf-8")
    on_driver(site, "hdfs dfs -mkdir /benchmark", HOPSFS_DRIVER)  # an experiment removes the parents that it creates
    result = site.play(experiments.EXPERIMENT, *wanted, "-e", "awx_job_id=1").succeeded()
    assert (experiments.results(site, "cached-earlier") / "experiment.json").read_text("utf-8") == without_format
    (row,) = experiments.table(site, "cached")
    ((driver, kept),) = re.findall(r"([\w-]+):(\S*lambdafs-results/experiments/cached) ", result.text)
    assert row["run"] in site.ssh(site.instance(driver), f"cat {kept}/results.csv")
    assert "experiment" not in on_driver(site, "hdfs dfs -ls /benchmark", HOPSFS_DRIVER)


def test_a_teardown_names_those_results_and_a_users_table_and_deletes_nothing(site):
    sql(site, f"CREATE TABLE {DATABASE}.notes (id INT PRIMARY KEY) ENGINE=NDB")
    result = site.play("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}")
    sql(site, f"DROP TABLE {DATABASE}.notes")
    result.rejected(f"confirm_data_loss={DATABASE}.notes,", f"{DRIVER}:lambdafs-results")
    assert "lambdafs-results/experiments/cached" in result.text


def test_hopsfs_keeps_another_database_without_its_setting_and_a_new_driver_never_formats_it_again(site):
    site.play("site.yml", "--tags", "ndb,driver", "-e", f"lambdafs_hopsfs_database={OWN_DATABASE}").succeeded()
    inodes = f"SELECT COUNT(*) FROM {OWN_DATABASE}.hdfs_inodes"  # noqa: S608
    assert sql(site, inodes) == [[1]]
    on_driver(site, "hdfs dfs -mkdir /own", HOPSFS_DRIVER)
    lost, _address = site.instance(HOPSFS_DRIVER)
    site.client("ec2").terminate_instances(InstanceIds=[lost])
    site.play("site.yml").succeeded()
    assert site.instance(HOPSFS_DRIVER)[0] != lost
    assert formats(site, HOPSFS_DRIVER) == 0
    assert sql(site, inodes) == [[2]]
    assert "/own" in on_driver(site, "hdfs dfs -ls /", HOPSFS_DRIVER)
    assert "/kept" in on_driver(site, "hdfs dfs -ls /")


def test_the_next_run_restarts_the_namenodes_that_a_reformat_has_skipped(site):
    driver = ("site.yml", "--tags", "driver", "--skip-tags")
    versions = Platform(site).versions()
    # The first release's column, whose default is deferred until a format
    sql(site, f"ALTER TABLE {DATABASE}.hdfs_variables MODIFY value VARBINARY(500) NOT NULL")
    assert not has_format_default(site)
    site.play(*driver, "openwhisk,verify", "-e", f"confirm_format={CLUSTER}").succeeded()
    assert has_format_default(site)
    site.play("playbooks/benchmark.yml", "-e", "benchmark_name=write").failed("unfinished reformat")
    site.play(*driver, "verify").succeeded()
    assert Platform(site).versions() != versions
    on_driver(site, "hdfs dfs -mkdir -p /kept")
    assert "/kept" in on_driver(site, "hdfs dfs -ls /")
    tags = site.client("ec2").describe_tags(Filters=[{"Name": "key", "Values": ["Unfinished:reformat"]}])["Tags"]
    assert not any(tag["Value"] for tag in tags)


def test_no_run_has_left_a_secret(site):
    assert site.recording.leaks(site.state, site.key.parent) == []
