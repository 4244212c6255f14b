"""Shortages, late listings, vanished AMIs and an organization's policies, against the lab's API without VMs."""

from __future__ import annotations

from contextlib import contextmanager

import pytest

from lab.aws import faults
from tests.e2e.aws.api_only import CLUSTER, EKS_CLUSTER, await_settled, settled_resources, uninspected
from tests.e2e.aws.api_operator import SET, client, deadline, policies, run, running
from tests.e2e.aws.policies import released_policy
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.polling import polling
from tests.e2e.harness.result import Task

__all__ = ["client", "deadline", "policies", "run"]

pytestmark = pytest.mark.e2e

SCARCE, ZONES = "r5.4xlarge", ("us-east-1b", "us-east-1c")
PROVISION = {"playbook": "tests/e2e/playbooks/account_lifecycle.yml", "options": ("--tags", "provision")}
IN_ZONES = f"lambdafs_availability_zones={','.join(ZONES)}"
ONE_VM = (
    "lambdafs_eks=false",
    "lambdafs_nat_gateway=false",
    "lambdafs_zookeeper_count=1",
    *(f"lambdafs_{tier}_count=0" for tier in ("ndb_mgmd", "ndb_datanode", "driver_lambdafs", "driver_hopsfs")),
)
FLEET_QUOTA = "You've reached your quota for maximum Fleet Requests for this account."
SHORT_DRAIN = "lambdafs_instance_timeout=50"


@contextmanager
def fault(client, name, *entries):
    client("ssm").put_parameter(Name=name, Type="String", Value=",".join(entries))
    yield
    client("ssm").delete_parameter(Name=name)


def shortage(client, *zones):
    return fault(client, faults.SHORTAGES, *(f"{SCARCE}:{zone}" for zone in zones))


@pytest.fixture
def short_backoff(environment, tmp_path):
    """amazon.aws pauses for random times between its retries, minutes in all. It draws the shortest ones."""
    (tmp_path / "sitecustomize.py").write_text("import random\nrandom.uniform = min\n", encoding="ascii")
    environment["PYTHONPATH"] = str(tmp_path)


def test_amis_that_are_gone_are_not_offered_and_come_before_a_quota(run, client, account):
    settings = ("lambdafs_region=eu-west-1", "preflight_check_software=true", "preflight_check_rights=false")
    with fault(client, faults.QUOTAS, "L-1216C47A:5"):
        errors = run(*settings, "lambdafs_eks=false", **PROVISION).rejected("not visible", "L-1216C47A").errors
    assert errors.index("not visible") < errors.index("L-1216C47A")
    assert "export_software" not in errors


def test_a_vm_that_ec2_lists_late_is_awaited(run, client, account):
    with fault(client, faults.LISTING_DELAY, "12"):
        run(*ONE_VM, **PROVISION).succeeded()
        assert list(running(account).values()) == ["ZooKeeperVM"]


def test_new_resources_that_listings_lack_are_not_taken_for_absent(run, client, account):
    with fault(client, faults.STALE_LISTINGS, "DescribeInstances", "DescribeSecurityGroups", "DescribeSubnets"):
        inventory = ("-i", "inventory/lambdafs.aws_ec2.yml")
        result = run(
            *ONE_VM, "lambdafs_client_count=1", playbook="tests/e2e/playbooks/account_members.yml", options=inventory
        )
    hosts = result.succeeded().output.partition("hosts: ")[2]
    instances = {component: one for one, component in running(account).items()}
    assert instances.keys() == {"ZooKeeperVM", "LambdaFSClientVM"}
    assert instances["LambdaFSClientVM"] in hosts
    assert "zookeeper-0" in hosts
    run(*ONE_VM, **PROVISION).unchanged()


@pytest.mark.parametrize("tag", ["compute", "scaling"])
def test_nothing_is_created_without_the_network(run, account, tag):
    before = settled_resources(account)
    run(*ONE_VM, playbook=PROVISION["playbook"], options=("--tags", tag)).failed("--tags network")
    assert account.everything() == before


@pytest.mark.usefixtures("short_backoff")
def test_a_launch_a_start_and_a_group_name_the_zone_and_the_setting(run, client, account):
    settings = (IN_ZONES, "lambdafs_eks=false", f"lambdafs_ndb_mgmd_instance_type={SCARCE}")
    with shortage(client, *ZONES), fault(client, faults.CONDITIONAL_ACTIONS, "ec2:RunInstances"):
        result = run(*settings, **PROVISION).failed(ZONES[0], "lambdafs_ndb_mgmd_instance_type")
    assert "service control policy" in result.warnings
    await_settled(account)
    assert set(running(account).values()) == {"ZooKeeperVM"}, "no later VM is launched"
    run(*settings, "lambdafs_availability_zones=us-east-1d,us-east-1c", **PROVISION).rejected(
        "lambdafs_availability_zones"
    )
    with fault(client, faults.SHORTAGES, *(f"m5.xlarge:{zone}" for zone in ZONES)):
        clients = ("lambdafs_client_count=1", "lambdafs_client_instance_type=m5.xlarge")
        run(*settings, *clients, **PROVISION).failed(ZONES[0], "lambdafs_client_instance_type")
    account.ec2.stop_instances(InstanceIds=[one for one, name in running(account).items() if name.startswith("NDB")])
    with shortage(client, *ZONES):
        result = run(*settings, playbook="playbooks/start.yml", options=("--tags", "ndb"))
    assert "datanode" not in result.failed(ZONES[0], "lambdafs_ndb_mgmd_instance_type").errors


def test_a_vm_that_stops_again_after_its_start_ends_the_wait_with_the_reason_of_ec2(run, account):
    """EC2 accepts the start of a VM whose volume it cannot use, and then stops it."""
    run(*ONE_VM, **PROVISION).succeeded()
    (vm,) = running(account)
    account.ec2.stop_instances(InstanceIds=[vm])

    def stop_unless_stopped():
        (instance,) = account.ec2.describe_instances(InstanceIds=[vm])["Reservations"][0]["Instances"]
        if instance["State"]["Name"] in ("pending", "running"):
            account.ec2.stop_instances(InstanceIds=[vm])

    with polling(stop_unless_stopped, 0.05):
        result = run(*ONE_VM, "lambdafs_instance_timeout=90", **PROVISION)
    result.failed("zookeeper-0", "Client.UserInitiatedShutdown")
    assert "attempts: 45" not in result.output


def markets(account):
    """The InstanceLifecycle of each running client."""
    clients = [one for one, name in running(account).items() if name == "LambdaFSClientVM"]
    found = account.ec2.describe_instances(InstanceIds=clients)["Reservations"] if clients else []
    return [one.get("InstanceLifecycle", "on-demand") for reservation in found for one in reservation["Instances"]]


def test_a_spot_shortage_names_the_way_back_to_on_demand(run, client, account):
    settings = (*ONE_VM, IN_ZONES, f"lambdafs_client_instance_type={SCARCE}")
    spot = (*settings, "lambdafs_spot=true")
    with fault(client, faults.QUOTAS, "L-34B43A08:16"):
        run(*spot, "lambdafs_client_count=2", **PROVISION).rejected("L-34B43A08", "lambdafs_spot")
        run(*spot, "lambdafs_client_count=1", **PROVISION).succeeded()
    assert markets(account) == ["spot"]
    run(*spot, **PROVISION).unchanged()
    with fault(client, faults.SPOT_SHORTAGES, *(f"{SCARCE}:{zone}" for zone in ZONES)):
        run(*spot, "lambdafs_client_count=2", **PROVISION).failed("no Spot capacity", "lambdafs_spot")
        back = run(*settings, "lambdafs_spot=false", "lambdafs_client_count=2", **PROVISION).succeeded()
    assert "aws_scaling_refresh" in back.warnings
    assert sorted(markets(account)) == ["on-demand", "spot"]
    run(*settings, '{"aws_scaling_refresh": ["client_lambdafs"]}', **PROVISION).succeeded()
    assert markets(account) == ["on-demand"] * 2


def test_a_run_that_falls_back_waits_for_spot_capacity_and_then_launches_on_demand(run, client, account):
    """An experiment sets that input."""
    spot = (*ONE_VM, IN_ZONES, f"lambdafs_client_instance_type={SCARCE}", "lambdafs_spot=true")
    falls_back = ('{"_aws_scaling_falls_back": true}', "aws_scaling_timeout=45", "lambdafs_client_count=1")
    with fault(client, faults.SPOT_SHORTAGES, *(f"{SCARCE}:{zone}" for zone in ZONES)):
        result = run(*spot, *falls_back, **PROVISION).succeeded()
    warning = result.of_task(Task("Warn that the missing VMs are On-Demand Instances"))
    assert f"{CLUSTER}-lambda_fs_clients_ags: There is no Spot capacity" in " ".join(warning.split())
    assert markets(account) == ["on-demand"]
    run(*spot, "lambdafs_client_count=2", **PROVISION).succeeded()
    assert sorted(markets(account)) == ["on-demand", "spot"]
    groups = client("autoscaling").describe_auto_scaling_groups()["AutoScalingGroups"]
    own = [group for group in groups if group["AutoScalingGroupName"].startswith(f"{CLUSTER}-")]
    assert {tuple(one["ProcessName"] for one in group["SuspendedProcesses"]) for group in own} == {("AZRebalance",)}


def test_spot_instances_keep_no_other_vm_running(run, policies, deadline, account):
    settings = (*ONE_VM, "lambdafs_driver_lambdafs_count=1", "lambdafs_spot=true", SET)
    run(*settings, "lambdafs_client_count=2", **PROVISION).succeeded()
    run(*settings, playbook="playbooks/stop.yml").succeeded()
    assert running(account) == {}
    run(*settings, **PROVISION).succeeded()
    assert markets(account) == ["spot"] * 2
    detached = next(one for one, name in running(account).items() if name == "LambdaFSClientVM")
    account.autoscaling.detach_instances(
        InstanceIds=[detached],
        AutoScalingGroupName=f"{CLUSTER}-lambda_fs_clients_ags",
        ShouldDecrementDesiredCapacity=True,
    )
    run(SET).succeeded()
    assert deadline.outcome(deadline.start()).status == "FAILED"
    assert list(running(account)) == [detached]
    run(*settings, playbook="playbooks/stop.yml").failed(detached, "Spot")
    run(f"confirm_teardown={CLUSTER}", uninspected(account), playbook="playbooks/teardown.yml").succeeded()
    assert running(account) == {}


def test_a_node_group_whose_instances_ec2_refuses_is_not_awaited(run, policies, client, account):
    settings = (*ONE_VM, "lambdafs_eks=true", "lambdafs_eks_timeout=60", "awaits=true")
    eks_stage = {"playbook": "tests/e2e/playbooks/account_eks.yml"}
    run(*settings, **PROVISION).succeeded()
    with fault(client, faults.NODE_REFUSAL, FLEET_QUOTA):
        run(*settings, **eks_stage).failed("core-nodes", "Fleet Requests", "AWS Support")
        # EKS accepts no update before the group is created
        run(*settings, "lambdafs_eks_core_count=1", **eks_stage).failed("Fleet Requests", "delete-nodegroup")


def test_a_failed_node_group_is_replaced_and_its_bill_can_be_stopped(run, policies, deadline, client, account):
    settings = (IN_ZONES, SHORT_DRAIN, f"lambdafs_eks_invoker_instance_type={SCARCE}", "lambdafs_eks_invoker_count=2")
    settings += ("lambdafs_single_zone=false",)  # one of the two invokers is launched in the zone without capacity
    eks, named = client("eks"), {"clusterName": EKS_CLUSTER, "nodegroupName": "invoker-nodes"}

    def create_groups():
        run(*settings, playbook="tests/e2e/playbooks/account_eks.yml").succeeded()
        wait_for(lambda: eks.describe_nodegroup(**named)["nodegroup"]["status"] == "CREATE_FAILED", "the failure")
        return eks.describe_nodegroup(**named)["nodegroup"]["nodegroupArn"]

    assert "eks:DeleteNodegroup" not in run(SET, SHORT_DRAIN).succeeded().warnings
    run(*settings, **PROVISION).succeeded()
    with shortage(client, ZONES[1]):
        first, second = create_groups(), create_groups()
        assert first != second
        eks.untag_resource(resourceArn=second, tagKeys=["Cluster"])
        (node,) = (one for one, name in running(account).items() if name == "OpenWhiskInvokerNode")
        run(*settings, playbook="playbooks/stop.yml", options=("--tags", "eks")).failed(node, "invoker-nodes")
        assert "OpenWhiskCoreNode" not in running(account).values(), "a node that never drains is terminated"
        eks.tag_resource(resourceArn=second, tags={"Cluster": CLUSTER})
        run(*settings, playbook="playbooks/stop.yml", options=("--tags", "eks")).succeeded()
        assert node not in running(account)
        eks.delete_nodegroup(clusterName=EKS_CLUSTER, nodegroupName="core-nodes")  # its start would need Kubernetes
        create_groups()
        ended = deadline.outcome(deadline.start())
    assert (ended.status, running(account)) == ("SUCCEEDED", {}), ended.cause
    assert eks.list_nodegroups(clusterName=EKS_CLUSTER)["nodegroups"] == ["core-nodes"]
    client("iam").create_policy_version(
        PolicyArn=f"arn:aws:iam::123456789012:policy/LambdaFS/{CLUSTER}-deadline-boundary",
        PolicyDocument=released_policy("0.3.0", "deadline-boundary"),
        SetAsDefault=True,
    )
    assert "eks:DeleteNodegroup" in run(SHORT_DRAIN).unchanged().warnings
    run(f"confirm_teardown={CLUSTER}", uninspected(account), playbook="playbooks/teardown.yml").succeeded()
