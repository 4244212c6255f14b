"""A whole deployment that is switched off and on again, and gets another certificate, key and chart: it loses nothing.

The tests of this module share one lab, build on each other, and run in file order.
"""

from __future__ import annotations

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from lab.machines import podman
from tests.e2e.aws.addons import addon_states
from tests.e2e.aws.scaling import CLIENTS, identities, running, vms_in_state
from tests.e2e.harness import faults, releases
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.polling import polling
from tests.e2e.harness.result import Task
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import CHECKOUT, Site
from tests.e2e.services.backups import DATA_NODES
from tests.e2e.services.database import MANAGER
from tests.e2e.services.diagnostics import bundle, ssh
from tests.e2e.services.drivers import DRIVER
from tests.e2e.services.openwhisk import Platform
from tests.e2e.services.writers import Writers

pytestmark = pytest.mark.e2e

RESTART = "playbooks/rolling_restart.yml"
START = "playbooks/start.yml"
STOP = "playbooks/stop.yml"
UPGRADE = "playbooks/upgrade.yml"
ZOOKEEPER = "lambdafs-zookeeper-0"
GROUP = "lambda_fs_clients_ags"
WITH_INSTANCE_STORE = "m5d.large"


@pytest.fixture(scope="module")
def site(switched: Site) -> Site:
    """A deployment with a client and a NameNode of HopsFS, which came by counts that later runs do not give."""
    switched.settings += ("lambdafs_stop_after=never",)  # a deadline excludes instance stores
    counts = (f"lambdafs_{tier}_count=1" for tier in ("client", "hopsfs_namenode", "eks_invoker"))
    switched.play("site.yml", *extra_vars(*counts)).succeeded()
    return switched


def stopped(site: Site) -> set[str]:
    """Components of the VMs that are stopped, without EKS nodes.

    The deadline stops a node that cannot be drained, and EKS terminates it only when its lifecycle hook times out.
    """
    return {tag["Value"] for vm in vms_in_state(site, "stopped") for tag in vm["Tags"] if tag["Key"] == "Component"}


def data_volumes(site: Site) -> dict[str, str]:
    """The data volumes that the settings ask for, by the ID of their VM."""
    found = site.client("ec2").describe_volumes(Filters=[{"Name": "attachment.device", "Values": ["/dev/sdf"]}])
    return {one["Attachments"][0]["InstanceId"]: one["VolumeId"] for one in found["Volumes"] if one["Size"] == 8}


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
    site.play("site.yml", "--tags", "eks").failed("invoker-nodes", "start.yml")
    site.play(START, "--tags", "eks,openwhisk").succeeded()
    assert nodes(site) == [1, 1]


def give_the_data_nodes_an_instance_store(site: Site) -> None:
    """They are stopped. Later stops have to inspect them."""
    ec2, filters = site.client("ec2"), [{"Name": "tag:Component", "Values": ["NDB_DataNodeVM"]}]
    for reservation in ec2.describe_instances(Filters=filters)["Reservations"]:
        for one in reservation["Instances"]:
            ec2.modify_instance_attribute(InstanceId=one["InstanceId"], InstanceType={"Value": WITH_INSTANCE_STORE})
    site.settings += (f"lambdafs_ndb_datanode_instance_type={WITH_INSTANCE_STORE}",)


def test_stop_and_start_keep_every_row_and_znode(site: Site, tmp_path: Path) -> None:
    """Also when both playbooks are interrupted, and run again. The data volumes stay attached."""
    before = identities(running(site))
    sizes = client_group(site), nodes(site)
    assert sizes == ((0, 1, 8), [1, 1])
    volumes = data_volumes(site)
    assert volumes.keys() == {site.instance(vm)[0] for vm in (ZOOKEEPER, MANAGER, DRIVER)}
    with Writers(site, tmp_path, [ZOOKEEPER]).writing():
        planned = site.shell("ansible-playbook playbooks/stop.yml --check").succeeded()
        assert planned.changed["localhost"] > 0
        assert identities(running(site)) == before
        # Of drivers, SQL nodes, data nodes, and ZooKeeper
        assert site.play_until_task(STOP, 3, 1, task=Task("Stop or start the VMs"))
        finished = site.play(STOP).succeeded()
        assert re.search(r"\$0\..*teardown\.yml", finished.of_task(Task("Report the remaining costs")), re.DOTALL)
        assert running(site) == []
        assert (client_group(site), nodes(site)) == ((0, 0, 0), [0, 0])
        site.shell("ansible-playbook playbooks/stop.yml -e lambdafs_size=trial").unchanged()
        site.play("playbooks/verify.yml").failed(START)
        assert "FAILED" not in site.play("playbooks/status.yml").succeeded().text
        assert site.report()["openwhisk"]["stopped"]
        files, missing, _output = bundle(site)
        assert {f"vms/{host}" for host in (ZOOKEEPER, *DATA_NODES, MANAGER, DRIVER)} <= missing
        assert "owdev-controller" in files["kubernetes/openwhisk/pods.yml"]
        give_the_data_nodes_an_instance_store(site)
        assert site.play_until_task(START, 1, 0, task=Task("Wait until the VM answers over SSH"))
        started = site.play(START).succeeded()
        assert "\nok: " in started.of_task(Task("Wait until the core nodes are ready"))
        assert addon_states(site) == {"DEGRADED"}, "the status lags, and the run has not waited for it"
    assert (client_group(site), nodes(site)) == sizes
    assert data_volumes(site) == volumes
    # All but the client and the NameNode, which their scaling groups have replaced
    after = identities(running(site))
    assert (len(after), len(after & before)) == (len(before), len(before) - 2)
    assert f"{site.state / 'ssh_config'} {DRIVER}" in started.text
    assert {ssh(site, host, "whoami") for host in (MANAGER, *after - before)} == {"ubuntu\n"}


def test_vms_with_edited_tags_are_stopped_or_named(site: Site) -> None:
    ec2 = site.client("ec2")
    data_node, server = site.instance("ndb-datanode-type2-1")[0], site.instance(ZOOKEEPER)[0]
    ec2.delete_tags(Resources=[data_node], Tags=[{"Key": "Component"}])
    ec2.create_tags(Resources=[server], Tags=[{"Key": "Cluster", "Value": "edited"}])
    site.play(STOP, "--tags", "ndb,zookeeper").failed(server, f"Cluster={site.cluster}")
    found = ec2.describe_instances(InstanceIds=[data_node, server])["Reservations"]
    states = {one["InstanceId"]: one["State"]["Name"] for group in found for one in group["Instances"]}
    assert states == {data_node: "stopped", server: "running"}
    ec2.create_tags(Resources=[data_node], Tags=[{"Key": "Component", "Value": "NDB_DataNodeVM"}])
    ec2.create_tags(Resources=[server], Tags=[{"Key": "Cluster", "Value": site.cluster}])


def test_a_tier_is_stopped_and_started_alone(site: Site) -> None:
    """NDB is already stopped."""
    ndb = {"NDB_MGM_VM", "NDB_DataNodeVM"}
    site.play(STOP, "--tags", "openwhisk").succeeded()
    assert (nodes(site), stopped(site)) == ([0, 0], ndb)
    site.play(STOP, "--tags", "zookeeper").succeeded()
    assert stopped(site) == {*ndb, "ZooKeeperVM"}
    site.shell("ansible-playbook playbooks/start.yml --tags zookeeper").succeeded()
    assert stopped(site) == ndb
    site.shell("ansible-playbook playbooks/start.yml --tags ndb").succeeded()
    assert (nodes(site), stopped(site)) == ([0, 0], set())
    site.play(START, "--tags", "openwhisk").succeeded()
    assert nodes(site) == [1, 1]


def test_no_certificate_is_generated_if_openwhisk_cannot_be_updated(site: Site) -> None:
    certificate = Platform(site).state / "openwhisk" / "tls.crt"
    before = certificate.read_bytes()
    refused = site.play("playbooks/renew.yml", "-e", "renew_now=certificate eks_openwhisk_namenode_concurrency=99999")
    refused.failed("eks_openwhisk_namenode_concurrency", "99999")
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

    with polling(use, 0.5):
        renewed = site.play("playbooks/renew.yml", "-e", "renew_now=certificate,ssh_key").succeeded()
    assert renewed.ran_in_order(
        Task("Wait for the OpenWhisk API to serve the new certificate"), Task("Delete the old certificates from IAM")
    )
    (stored,) = site.client("iam").list_server_certificates()["ServerCertificateMetadataList"]
    (balancer,) = site.client("elb").describe_load_balancers()["LoadBalancerDescriptions"]
    assert stored["Arn"] in {one["Listener"].get("SSLCertificateId") for one in balancer["ListenerDescriptions"]}
    assert answers
    assert not any(answers), "".join(answers)
    after = [file.read_text(encoding="ascii") for file in files]
    assert [old != new for old, new in zip(before, after, strict=True)] == [True, True]
    assert platform.get("/api/v1/namespaces")  # by a connection that takes the new certificate alone
    known = site.ssh((client["InstanceId"], client["PrivateIpAddress"]), "cat ~/.ssh/authorized_keys")
    assert [key.split()[1] in known for key in (before[1], after[1])] == [False, True]
    assert "earlier" not in site.ssh(driver, "ls ~/.ssh")
    site.play("playbooks/renew.yml").unchanged()


def openwhisk_pods(platform: Platform) -> set[tuple[str, str]]:
    """Name and identity of each controller, scheduler and invoker."""
    selector = "name in (owdev-controller, owdev-scheduler, owdev-invoker)"
    found = platform.kubectl("get", "pods", "--selector", selector)["items"]
    return {(pod["metadata"]["name"], pod["metadata"]["uid"]) for pod in found}


def test_a_restart_of_openwhisk_that_is_interrupted_continues_with_the_next_pod(site: Site) -> None:
    platform = Platform(site)
    before, actions = openwhisk_pods(platform), platform.versions()
    # The first test action runs before the first restart, the second after that of the controller
    assert site.play_until_task(RESTART, 2, 0, "--tags", "openwhisk", task=Task("Invoke a test action on OpenWhisk"))
    halfway = openwhisk_pods(platform)
    assert {name for name, _ in before - halfway} == {"owdev-controller-0"}
    site.shell("ansible-playbook playbooks/rolling_restart.yml --tags openwhisk").succeeded()
    after = openwhisk_pods(platform)
    assert {name for name, _ in halfway - after} == {"owdev-invoker-0"}
    assert platform.versions() == actions


def test_openwhisk_is_upgraded_to_a_chart_from_git_once(site: Site, tmp_path: Path) -> None:
    chart = shutil.copytree(CHECKOUT / "lab" / "charts" / "openwhisk", tmp_path / "openwhisk") / "Chart.yaml"
    chart.write_text(chart.read_text(encoding="utf-8").replace("version: 1.0.1", "version: 1.0.2"), encoding="utf-8")
    git = ["git", "-C", str(tmp_path), "-c", "user.name=test", "-c", "user.email=test@localhost"]
    for command in (["init", "--quiet"], ["add", "."], ["commit", "--quiet", "--message", "Chart"]):
        subprocess.run([*git, *command], check=True)
    commit = subprocess.run([*git, "rev-parse", "HEAD"], capture_output=True, text=True, check=True).stdout.strip()
    given = (f"chart_git={tmp_path}", f"chart_git_version={commit}", "chart=openwhisk", "image_check=false")
    settings = extra_vars(*(f"eks_openwhisk_{one}" for one in given))
    platform = Platform(site)
    before, actions = platform.revisions(), platform.versions()

    other_class = extra_vars("eks_openwhisk_storage_class=another")
    site.play(UPGRADE, "--tags", "openwhisk", *settings, *other_class).failed("claim owdev-")
    assert platform.revisions() == before
    upgraded = site.shell("ansible-playbook playbooks/upgrade.yml --tags openwhisk", *settings).succeeded()
    assert re.search(
        rf"openwhisk-1\.0\.1[a-z ]+[0-9a-f]{{12}}[a-z ]+openwhisk-1\.0\.2[a-z ]+{commit[:12]}", upgraded.text
    )
    assert len(platform.revisions()) == len(before) + 1
    assert platform.versions() == actions
    again = site.play(UPGRADE, "--tags", "openwhisk", *settings).unchanged()
    assert "openwhisk-1.0.1" not in again.text
    assert commit[:12] in again.text


def test_the_zookeeper_of_upstreams_ami_is_upgraded_after_a_backup(site: Site, tmp_path: Path) -> None:
    archive = releases.zookeeper(tmp_path)
    settings = extra_vars(*archive.settings, f"backup_location={tmp_path}")
    with Writers(site, tmp_path, [ZOOKEEPER]).writing():
        site.play(UPGRADE, "--tags", "zookeeper", *settings).succeeded()
    assert archive.home in site.ssh(site.instance(ZOOKEEPER), "systemctl show -p ExecStart zookeeper")
    assert len(list((tmp_path / site.cluster).glob("2*"))) == 1


def test_a_broken_deployment_is_stopped_and_then_torn_down(site: Site) -> None:
    """The node groups are degraded, and a data node that may have its data on an instance store is unreachable."""
    eks = site.client("eks")
    (cluster,) = eks.list_clusters()["clusters"]
    group = {"clusterName": cluster, "nodegroupName": "core-nodes"}
    eks.delete_access_entry(clusterName=cluster, principalArn=eks.describe_nodegroup(**group)["nodegroup"]["nodeRole"])
    wait_for(lambda: eks.describe_nodegroup(**group)["nodegroup"]["status"] == "DEGRADED", "a degraded node group")
    podman.podman("exec", faults.container(site, "ndb-datanode-type2-1"), "systemctl", "stop", "ssh.service")
    result = site.play(STOP, "-e", "ansible_ssh_args='-o ControlPath=none'").failed()
    assert "ndb-datanode-type2-1" in result.of_task(Task("Check that everything was stopped"))
    left = site.client("ec2").describe_instances(Filters=[{"Name": "instance-state-name", "Values": ["running"]}])
    tags = [tag for one in left["Reservations"] for instance in one["Instances"] for tag in instance["Tags"]]
    assert {tag["Value"] for tag in tags if tag["Key"] == "Component"} == {"NDB_MGM_VM", "NDB_DataNodeVM"}
    teardown = ("playbooks/teardown.yml", "-e", "confirm_teardown=lambdafs eks_openwhisk_timeout=60")
    confirmation = site.play(*teardown).failed(DRIVER).data_loss_confirmation
    removed = site.play(*teardown, "-e", confirmation).succeeded()
    assert removed.of_task(Task("Report why OpenWhisk could not be removed through Kubernetes")) == ""
    assert site.client("ec2").describe_volumes()["Volumes"] == []
