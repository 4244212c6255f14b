"""A whole deployment that is switched off and on again, and gets another certificate, key and chart: it loses nothing.

The tests of this module share one lab and build on each other, in the order in which they stand.
"""

from __future__ import annotations

import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from lab import podman
from tests.e2e import faults
from tests.e2e.lab_under_test import wait_for
from tests.e2e.links import DRIVER
from tests.e2e.openwhisk import Platform
from tests.e2e.scaling import CLIENTS, identities, running
from tests.e2e.site import CHECKOUT, Site, running_site
from tests.e2e.watching import repeatedly
from tests.e2e.writing import Writer, ZooKeeperWriter

pytestmark = [pytest.mark.e2e, pytest.mark.long]

RESTART = "playbooks/rolling_restart.yml"
START = "playbooks/start.yml"
STOP = "playbooks/stop.yml"
UPGRADE = "playbooks/upgrade.yml"
SUBNET = "10.24.0.0/16"
ZOOKEEPER = "lambdafs-zookeeper-0"
GROUP = "lambda_fs_clients_ags"
SETTINGS = (
    "lambdafs_size=trial",
    "lambdafs_zookeeper_count=1",
    "lambdafs_driver_hopsfs_count=0",
    "lambdafs_eks_core_count=1",
    "lambdafs_ndb_datanode_instance_type=m5d.large",  # has an instance store
)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """A deployment with a client, which came by a count that later runs do not give."""
    folder = tmp_path_factory.mktemp("power")
    Site("power", SUBNET, 0, folder).lab("ndb-archive")
    with running_site("power", SUBNET, folder, *SETTINGS) as made:
        made.play("site.yml", "-e", "lambdafs_client_count=1").succeeded()
        yield made


def stopped(site: Site) -> set[str]:
    """Components of the VMs that are stopped."""
    states = [{"Name": "instance-state-name", "Values": ["stopped"]}]
    found = site.client("ec2").describe_instances(Filters=states)["Reservations"]
    tags = [tag for one in found for instance in one["Instances"] for tag in instance["Tags"]]
    return {tag["Value"] for tag in tags if tag["Key"] == "Component"}


def client_group(site: Site) -> tuple[int, int, int]:
    """Least, wanted and greatest number of VMs of the clients' scaling group."""
    found = site.client("autoscaling").describe_auto_scaling_groups(AutoScalingGroupNames=[GROUP])
    (group,) = found["AutoScalingGroups"]
    return group["MinSize"], group["DesiredCapacity"], group["MaxSize"]


def nodes(site: Site) -> list[int]:
    """Wanted number of nodes of each node group of EKS."""
    eks = site.client("eks")
    (cluster,) = eks.list_clusters()["clusters"]
    names = sorted(eks.list_nodegroups(clusterName=cluster)["nodegroups"])
    groups = [eks.describe_nodegroup(clusterName=cluster, nodegroupName=name)["nodegroup"] for name in names]
    return [group["scalingConfig"]["desiredSize"] for group in groups]


def test_a_node_group_that_was_scaled_to_zero_is_reported_and_started(site: Site) -> None:
    eks = site.client("eks")
    (cluster,) = eks.list_clusters()["clusters"]
    group = {"clusterName": cluster, "nodegroupName": "invoker-nodes"}
    eks.update_nodegroup_config(**group, scalingConfig={"desiredSize": 0})
    refused = site.play("site.yml", "--tags", "eks")
    assert (refused.code != 0, "invoker-nodes is scaled to 0 nodes" in refused.text) == (True, True), refused.output
    site.play(START, "--tags", "eks,openwhisk").succeeded()
    assert nodes(site) == [1, 1]


def test_what_is_stopped_comes_back_with_every_row_and_znode(site: Site, tmp_path: Path) -> None:
    """Also when both playbooks are cut off, and run again."""
    before = identities(running(site))
    sizes = client_group(site), nodes(site)
    assert sizes == ((0, 1, 8), [1, 1])
    server = f"{site.instance(ZOOKEEPER)[1]}:2181"
    with Writer(site, tmp_path) as rows, ZooKeeperWriter([server], tmp_path) as znodes:
        rows.await_rows(100)
        znodes.await_rows(100)
        planned = site.play(STOP, "--check").succeeded()
        assert planned.changed["localhost"] > 0
        assert identities(running(site)) == before
        # Of drivers, SQL nodes, data nodes, and ZooKeeper
        assert site.play_until_task(STOP, 3, 1, task="Stop or start the VMs")
        finished = site.play(STOP).succeeded()
        assert "teardown.yml removes it" in finished.text
        assert "Costs: $0." in finished.text
        assert running(site) == []
        assert (client_group(site), nodes(site)) == ((0, 0, 0), [0, 0])
        again = site.play(STOP).succeeded()
        assert set(again.changed.values()) == {0}
        refused = site.play("playbooks/verify.yml")
        assert refused.code != 0
        assert START in refused.text
        page = site.play("playbooks/status.yml").succeeded()
        assert ("FAILED" in page.text, "stopped: EKS has no nodes" in page.text) == (False, True), page.output
        assert site.play_until_task(START, 1, 0, task="Wait until the VM answers over SSH")
        started = site.play(START).succeeded()
        assert re.search(
            r"core nodes are ready\] \*+ (FAILED - RETRYING[^(]*\(\d+ retries left\)\. )*ok:", started.text
        )
        rows.await_more(100)
        znodes.await_more(100)
    assert rows.missing() == f"0 of {rows.count()} acknowledged rows missing"
    assert znodes.missing() == f"0 of {znodes.count()} acknowledged writes missing"
    assert (client_group(site), nodes(site)) == sizes
    # All but the client, which its scaling group made anew
    after = identities(running(site))
    assert (len(after), len(after & before)) == (len(before), len(before) - 1)


def test_a_tier_is_stopped_and_started_alone(site: Site) -> None:
    site.play(STOP, "--tags", "ndb").succeeded()
    assert stopped(site) == {"NDB_MGM_VM", "NDB_DataNodeVM"}
    site.play(START, "--tags", "ndb").succeeded()
    assert stopped(site) == set()
    site.play(STOP, "--tags", "openwhisk").succeeded()
    assert nodes(site) == [0, 0]
    site.play(START, "--tags", "openwhisk").succeeded()
    assert nodes(site) == [1, 1]


def test_a_vm_that_somebody_stopped_by_hand_is_started(site: Site) -> None:
    site.client("ec2").stop_instances(InstanceIds=[site.instance("ndb-datanode-type2-1")[0]])
    wait_for(lambda: stopped(site) == {"NDB_DataNodeVM"}, "a data node's VM that is stopped")
    site.play(START, "--tags", "ndb").succeeded()
    assert {node["state"] for node in site.report()["ndb"]["nodes"]} == {"started", "connected"}


def test_no_certificate_is_made_that_openwhisk_cannot_be_given(site: Site) -> None:
    certificate = Platform(site).state / "openwhisk" / "tls.crt"
    before = certificate.read_bytes()
    refused = site.play("playbooks/renew.yml", "-e", "renew_now=certificate eks_openwhisk_namenode_concurrency=99999")
    assert "eks_openwhisk_namenode_concurrency is 99999" in refused.text
    assert certificate.read_bytes() == before


def test_certificate_and_key_are_renewed_while_the_driver_uses_them(site: Site) -> None:
    platform = Platform(site)
    driver = site.instance(DRIVER)
    (client,) = running(site, Component=CLIENTS)
    files = [platform.state / "openwhisk" / "tls.crt", platform.state / "vm_ssh_key.pub"]
    before = [file.read_text(encoding="ascii") for file in files]
    ask = f'python3 -c \'import ssl, urllib.request as r; r.urlopen("https://{platform.host()}/", context=ssl.'
    ask += 'create_default_context(cafile="/etc/lambdafs/openwhisk.crt"), timeout=10)\''
    answers: list[str] = []

    def use() -> None:
        for command in (ask, f"ssh -o BatchMode=yes {client['PrivateIpAddress']} true"):
            try:
                site.ssh(driver, command)
                answers.append("")
            except subprocess.CalledProcessError as error:
                answers.append(error.stderr)

    with repeatedly(use, 0.5):
        site.play("playbooks/renew.yml", "-e", "renew_now=certificate,ssh_key").succeeded()
    assert answers
    assert not any(answers), "".join(answers)
    after = [file.read_text(encoding="ascii") for file in files]
    assert [old != new for old, new in zip(before, after, strict=True)] == [True, True]
    assert platform.get("/api/v1/namespaces")  # by a connection that takes the new certificate alone
    known = site.ssh((client["InstanceId"], client["PrivateIpAddress"]), "cat ~/.ssh/authorized_keys")
    assert [key.split()[1] in known for key in (before[1], after[1])] == [False, True]
    assert "earlier" not in site.ssh(driver, "ls ~/.ssh")
    again = site.play("playbooks/renew.yml").succeeded()
    assert set(again.changed.values()) == {0}


def openwhisk_pods(platform: Platform) -> set[tuple[str, str]]:
    """Name and identity of each controller and invoker."""
    found = platform.kubectl("get", "pods", "--selector", "name in (owdev-controller, owdev-invoker)")["items"]
    return {(pod["metadata"]["name"], pod["metadata"]["uid"]) for pod in found}


def test_a_restart_of_openwhisk_that_is_cut_off_goes_on_with_the_invoker(site: Site) -> None:
    platform = Platform(site)
    before, actions = openwhisk_pods(platform), platform.versions()
    # The first proof comes before the first restart, the second after that of the controller
    assert site.play_until_task(RESTART, 2, 0, "--tags", "openwhisk", task="Invoke a test action on OpenWhisk")
    halfway = openwhisk_pods(platform)
    assert {name for name, _ in before - halfway} == {"owdev-controller-0"}
    site.play(RESTART, "--tags", "openwhisk").succeeded()
    after = openwhisk_pods(platform)
    assert {name for name, _ in halfway - after} == {"owdev-invoker-0"}
    assert platform.versions() == actions


def test_openwhisk_goes_to_a_chart_from_git_and_stays_there(site: Site, tmp_path: Path) -> None:
    chart = shutil.copytree(CHECKOUT / "lab" / "charts" / "openwhisk", tmp_path / "openwhisk") / "Chart.yaml"
    chart.write_text(chart.read_text(encoding="utf-8").replace("version: 1.0.1", "version: 1.0.2"), encoding="utf-8")
    git = ["git", "-C", str(tmp_path), "-c", "user.name=test", "-c", "user.email=test@localhost"]
    for command in (["init", "--quiet"], ["add", "."], ["commit", "--quiet", "--message", "Chart"]):
        subprocess.run([*git, *command], check=True)
    commit = subprocess.run([*git, "rev-parse", "HEAD"], capture_output=True, text=True, check=True).stdout.strip()
    given = (f"chart_git={tmp_path}", f"chart_git_version={commit}", "chart=openwhisk", "image_check=false")
    settings = ["--tags", "openwhisk", *(part for one in given for part in ("-e", f"eks_openwhisk_{one}"))]
    platform = Platform(site)
    before, actions = platform.revisions(), platform.versions()

    refused = site.play(UPGRADE, *settings, "-e", "eks_openwhisk_storage_class=another")
    assert "nothing was changed: claim owdev-" in refused.text
    assert platform.revisions() == before
    upgraded = site.play(UPGRADE, *settings).succeeded()
    plan = rf"openwhisk-1\.0\.1 at commit [0-9a-f]{{12}} will be upgraded to openwhisk-1\.0\.2 at commit {commit[:12]}"
    assert re.search(plan, upgraded.text)
    assert len(platform.revisions()) == len(before) + 1
    assert platform.versions() == actions
    again = site.play(UPGRADE, *settings).succeeded()
    assert f"OpenWhisk openwhisk-1.0.2 at commit {commit[:12]} is unchanged" in again.text
    assert set(again.changed.values()) == {0}


def test_a_broken_deployment_is_stopped_and_then_torn_down(site: Site) -> None:
    """The node groups are degraded, and a data node that may have its data on an instance store is unreachable."""
    eks = site.client("eks")
    (cluster,) = eks.list_clusters()["clusters"]
    group = {"clusterName": cluster, "nodegroupName": "core-nodes"}
    eks.delete_access_entry(clusterName=cluster, principalArn=eks.describe_nodegroup(**group)["nodegroup"]["nodeRole"])
    wait_for(lambda: eks.describe_nodegroup(**group)["nodegroup"]["status"] == "DEGRADED", "a degraded node group")
    podman.podman("exec", faults.container(site, "ndb-datanode-type2-1"), "systemctl", "stop", "ssh.service")
    result = site.play(STOP, "-e", "ansible_ssh_args='-o ControlPath=none'")
    assert result.code != 0
    assert "Refusing to stop NDB: the check 'data survives a stop' did not pass on ndb-datanode-type2-1" in result.text
    left = site.client("ec2").describe_instances(Filters=[{"Name": "instance-state-name", "Values": ["running"]}])
    tags = [tag for one in left["Reservations"] for instance in one["Instances"] for tag in instance["Tags"]]
    assert {tag["Value"] for tag in tags if tag["Key"] == "Component"} == {"NDB_MGM_VM", "NDB_DataNodeVM"}
    removed = site.play(
        "playbooks/teardown.yml", "-e", "confirm_teardown=lambdafs eks_openwhisk_timeout=60"
    ).succeeded()
    assert "could not be removed through Kubernetes" not in removed.text
    assert site.client("ec2").describe_volumes()["Volumes"] == []
