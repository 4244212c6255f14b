"""New builds of λFS reach every host and NameNode, stay deployed, and are the ones that a benchmark measures.

The tests of this module share one deployment and build on each other, in the order in which they stand.
"""

from __future__ import annotations

import hashlib
import json

import pytest

from lab.hadoop import behavior
from tests.e2e.aws.scaling import CLIENTS, running
from tests.e2e.services.builds import deploy, deployed_jar, software_tags, write_bundle, write_jar
from tests.e2e.services.drivers import DRIVER, HADOOP_CONF, on_driver

pytestmark = pytest.mark.e2e

DELAY_MS = 2000
"""Far more than a request takes on a busy machine."""
SCALE = "playbooks/scale.yml"
JAR = "playbooks/namenode_jar.yml"
EXCEPTION = "java.lang.IllegalStateException: serverless.my.knob"
BENCHMARK = (
    *("playbooks/benchmark.yml", "-e", "benchmark_name=write benchmark_heap_gib=1"),
    *("-e", "benchmark_threads=1 benchmark_operations=2 benchmark_trials=1 benchmark_warmup_trials=0"),
)


@pytest.fixture(scope="module")
def site(without_hopsfs):
    return without_hopsfs


@pytest.fixture(scope="module")
def slow_client(tmp_path_factory):
    return write_bundle(tmp_path_factory.mktemp("bundle"), client_ms=DELAY_MS)


def measure(site):
    """The manifest of a benchmark."""
    site.play(*BENCHMARK).succeeded()
    return json.loads(max(site.state.glob("benchmarks/2*/manifest.json")).read_text(encoding="utf-8"))


def latency(manifest):
    return manifest["outcome"]["latency_ms"]["mean"]


def test_a_run_that_would_deploy_only_a_part_of_a_bundle_is_rejected(site, slow_client):
    for playbook in (JAR, SCALE):
        site.play(playbook, "-e", f"lambdafs_software={slow_client}").rejected(DRIVER, "driver,namenodes")


def test_check_mode_records_nothing(site, slow_client):
    assert DRIVER in deploy(site, slow_client, "--check", "--diff").succeeded().changed_hosts
    assert software_tags(site) == []


def test_hadoop_without_its_jar_is_reported_as_mixed(site, slow_client):
    site.play("site.yml", "--tags", "driver", "-e", f"lambdafs_software={slow_client}").failed("namenode0")
    (problem,) = site.report()["software"]["problems"]
    assert "namenode0" in problem
    site.play(*BENCHMARK).rejected("namenode0")


def test_a_deployment_without_a_record_does_not_return_to_the_ami(site):
    for tag in software_tags(site):
        site.client("ec2").delete_tags(Resources=[tag["ResourceId"]], Tags=[{"Key": tag["Key"]}])
    for tags in ("driver", "namenodes"):
        site.play("site.yml", "--tags", tags).rejected(DRIVER, "lambdafs_software")


def test_a_benchmark_measures_the_deployed_client(site, slow_client):
    deploy(site, slow_client).succeeded()
    manifest = measure(site)
    assert latency(manifest) >= DELAY_MS
    assert manifest["client"]["classes"][behavior.CLIENT]["jar"].startswith("/opt/hadoop-lambdafs-")
    # With this client, the trial lasts long enough for samples
    for tier in ("clients", "ndb", "zookeeper"):
        assert manifest["cpu_sampled_seconds"][tier] >= 1
        assert 0 <= manifest["cpu_percent"][tier] <= 100
    assert manifest["outcome"]["queue"]["requests"] > 0 == manifest["outcome"]["queue"]["dropped"]


def test_a_new_client_gets_the_remembered_bundle_and_a_modified_one_is_reported(site):
    site.play(SCALE, "-e", "lambdafs_client_count=2").succeeded()
    newest = max(running(site, Component=CLIENTS), key=lambda one: one["LaunchTime"])
    client = newest["InstanceId"], newest["PrivateIpAddress"]
    extra = "/opt/hadoop-lambdafs/share/hadoop/hdfs/hadoop-extra.jar"
    site.ssh(client, f"sudo touch {extra}")
    site.play("playbooks/verify.yml", "--tags", "driver").rejected(client[0])
    site.play(*BENCHMARK).failed(client[0])
    site.ssh(client, f"sudo rm {extra}")
    site.play(SCALE).succeeded()


def test_a_jar_that_does_not_start_is_rolled_back_and_the_bundle_replaces_one_that_does(site, slow_client, tmp_path):
    of_bundle = site.report()["software"]["builds"][-1]["checksum"]
    jar = tmp_path / "hadoop-hdfs.jar"
    given = ("-e", f"eks_openwhisk_namenode_jar={jar} eks_openwhisk_namenode_jvm_options=-Xss768k")
    write_jar(jar, 1)
    site.play(JAR, *given).succeeded()
    working = deployed_jar(site)
    assert working[0] != of_bundle

    write_jar(jar, throws=EXCEPTION)
    site.play(JAR, *given, "-e", "eks_openwhisk_namenode_jvm_options=-Xss1m").failed(EXCEPTION, working[0][:12])
    site.play(JAR, "-e", "eks_openwhisk_namenode_jvm_options=-Xmx1g").failed("Initial heap size", working[0][:12])
    assert deployed_jar(site) == working
    on_driver(site, "hdfs dfs -mkdir /kept/after-the-rollback")
    assert on_driver(site, "find /tmp -maxdepth 1 -name 'lambdafs-namenode-*.jar'").strip() == ""

    # The bundle may be in a settings file, which every playbook reads
    site.play("playbooks/verify.yml", "--tags", "driver", "-e", f"lambdafs_software={slow_client}").succeeded()
    deploy(site, slow_client).succeeded()
    software = site.report()["software"]
    assert (software["builds"][-1]["checksum"], software["problems"]) == (of_bundle, [])


def test_a_jar_from_the_control_node_and_the_bundle_stay_without_their_files(site, slow_client, tmp_path):
    jar = write_jar(tmp_path / "hadoop-hdfs.jar", 2 * DELAY_MS)
    content = jar.read_bytes()
    given = ("-e", f"eks_openwhisk_namenode_jar={jar}")
    site.play(JAR, *given, "-e", "lambdafs_namenode_deployments=2").rejected("--tags namenodes")
    assert site.play(JAR, *given, "--check", "--diff").succeeded().changed_hosts
    site.play(JAR, *given).succeeded()
    for file in (jar, *slow_client.iterdir()):
        file.unlink()
    site.play("site.yml").unchanged()
    software = site.report()["software"]
    assert (software["builds"][-1]["checksum"], software["problems"]) == (hashlib.sha256(content).hexdigest(), [])
    assert latency(measure(site)) >= 3 * DELAY_MS


def test_a_new_client_is_not_launched_without_the_remembered_bundle(site, slow_client):
    site.play(SCALE, "-e", "lambdafs_client_count=2").rejected(str(slow_client), "lambdafs_software")


def test_none_returns_to_the_ami_and_discards_the_jar(site):
    site.play("site.yml", "--tags", "driver,namenodes", "-e", "lambdafs_software=none").succeeded()
    assert on_driver(site, "echo $HADOOP_CONF_DIR").strip() == HADOOP_CONF
    assert latency(measure(site)) < DELAY_MS
