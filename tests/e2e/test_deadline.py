"""A complete deployment stops at its deadline, under writers and with no Ansible process alive.

The tests of this module share one lab, and run in the order in which they stand.
"""

from __future__ import annotations

from datetime import datetime

import psutil
import pytest

from lab.aws.faults import SHORTAGES
from tests.e2e.aws.deadline import Deadline
from tests.e2e.aws.scaling import group_sizes, running
from tests.e2e.aws.teardown_account import cluster_tags, spec
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.shell import extra_vars
from tests.e2e.services.backups import ZOOKEEPER
from tests.e2e.services.writers import Writers

pytestmark = pytest.mark.e2e

# One invoker in each of two zones
INVOKERS = (
    "lambdafs_eks_invoker_instance_type=r5.4xlarge",
    "lambdafs_eks_invoker_count=2",
    "lambdafs_single_zone=false",
)


@pytest.fixture(scope="module")
def site(switched):
    return switched


@pytest.fixture(scope="module")
def deadline(site):
    return Deadline(site.client("stepfunctions"))


def processes_of_runs(site):
    """The playbooks of this site, and the Python programs that they have started."""
    return [
        process.info["cmdline"]
        for process in psutil.process_iter(["cmdline", "environ", "exe"])
        if (process.info["environ"] or {}).get("ANSIBLE_CONFIG") == site.environment["ANSIBLE_CONFIG"]
        and "python" in (process.info["exe"] or "")
    ]


def all_running(site):
    filters = [{"Name": "instance-state-name", "Values": ["running"]}]
    found = site.client("ec2").describe_instances(Filters=filters)["Reservations"]
    return [one["InstanceId"] for reservation in found for one in reservation["Instances"]]


def launch_bystander(site):
    """A ZooKeeper server of another deployment, in the same subnet."""
    model = running(site, Component="ZooKeeperVM")[0]
    tags = spec("instance", [*cluster_tags("other"), {"Key": "Component", "Value": "ZooKeeperVM"}])
    same = {key: model[key] for key in ("ImageId", "InstanceType", "SubnetId")}
    return site.client("ec2").run_instances(MinCount=1, MaxCount=1, **same, **tags)["Instances"][0]["InstanceId"]


def test_a_first_run_whose_node_group_fails_is_stopped_and_then_started(site, deadline):
    ssm, eks = site.client("ssm"), site.client("eks")
    ssm.put_parameter(Name=SHORTAGES, Type="String", Value="r5.4xlarge:us-east-1c")
    settings = extra_vars(*INVOKERS, "lambdafs_client_count=1", "lambdafs_hopsfs_namenode_count=1")
    site.shell("ansible-playbook site.yml -e lambdafs_stop_after=8h", *settings).failed(
        "CREATE_FAILED", "us-east-1c", "lambdafs_eks_invoker_instance_type"
    )
    assert len(all_running(site)) - len(running(site)) == 2, "the core node, and one node of the failed group"
    ended = deadline.outcome(deadline.expire(), 900)
    assert (ended.status, all_running(site)) == ("SUCCEEDED", []), ended.cause
    assert eks.list_nodegroups(clusterName="lambda-fs-eks-cluster")["nodegroups"] == ["core-nodes"]
    ssm.delete_parameter(Name=SHORTAGES)
    assert "[SUCCESS]" in site.play("playbooks/start.yml", "-e", "lambdafs_eks_invoker_count=1").succeeded().output


def test_the_first_run_arms_it_first_and_keeps_moving_it(site, deadline):
    current = deadline.timer()
    executions = deadline.client.list_executions(stateMachineArn=deadline.machines()[0])["executions"]
    assert {one["status"] for one in executions if one["executionArn"] != current.arn} == {"ABORTED", "SUCCEEDED"}
    assert executions[-1]["startDate"] < min(
        one["CreateTime"]
        for one in site.client("ec2").describe_volumes(Filters=[{"Name": "tag-key", "Values": ["Cluster"]}])["Volumes"]
    )


def test_everything_stops_and_starts_again_with_no_write_lost(site, deadline, tmp_path):
    count = len(all_running(site))
    bystander = launch_bystander(site)
    with Writers(site, tmp_path, [ZOOKEEPER], interval=0.1).writing():
        timer, shown = deadline.timer(), site.report()["deadline"]
        assert (shown["state"], shown["stop_after"]) == ("armed", "8h")
        assert datetime.fromisoformat(shown["time"]) == timer.deadline.replace(microsecond=0)
        wait_for(lambda: not processes_of_runs(site), "the end of Ansible's processes", 30)
        assert deadline.timer() == timer, "status.yml does not move it"

        ended = deadline.outcome(deadline.expire(), 900)
        assert ended.status == "SUCCEEDED", ended.cause
        assert all_running(site) == [bystander]
        assert site.report()["deadline"]["state"] == "stopped"
        site.play("playbooks/stop.yml").unchanged()
        site.play("playbooks/start.yml").succeeded()
    site.client("ec2").terminate_instances(InstanceIds=[bystander])
    assert (len(all_running(site)), group_sizes(site)) == (count, [1, 0, 1])
    rearmed = deadline.timer()
    assert rearmed.started > ended.started
    assert rearmed.deadline - rearmed.started == timer.deadline - timer.started, "the remembered duration"


def test_a_backup_from_cron_does_not_move_it(site, deadline):
    timer = deadline.timer()
    site.shell("ansible-playbook playbooks/backup.yml -e deadline_extend=false").succeeded()
    assert deadline.timer() == timer
