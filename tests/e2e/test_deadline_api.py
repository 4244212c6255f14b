"""lambdafs_stop_after against the lab's API without VMs, under the generated policies."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll

from tests.e2e.aws.api_only import CLUSTER, EKS_CLUSTER, await_settled, uninspected
from tests.e2e.aws.api_operator import SET, client, deadline, policies, run, running
from tests.e2e.aws.policies import attached, released_policy
from tests.e2e.aws.teardown_account import cluster_tags, spec
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.site import ONLY_ZOOKEEPER

__all__ = ["client", "deadline", "policies", "run"]

pytestmark = pytest.mark.e2e


def launch(account, component, instance_type="m5.large"):
    tags = [*cluster_tags(CLUSTER), {"Key": "Component", "Value": component}]
    image = account.ec2.describe_images()["Images"][0]["ImageId"]
    account.ec2.run_instances(
        ImageId=image, MinCount=1, MaxCount=1, InstanceType=instance_type, **spec("instance", tags)
    )
    await_settled(account)


def stopped_together(deadline, arn, components):
    """The components in each request that stopped instances."""
    events = deadline.client.get_execution_history(executionArn=arn)["events"]
    tasks = [event["taskScheduledEventDetails"] for event in events if event["type"] == "TaskScheduled"]
    requests = [json.loads(task["parameters"]) for task in tasks if task["resource"] == "stopInstances"]
    return [{components[one] for one in request["InstanceIds"]} for request in requests]


def test_a_failed_step_keeps_only_its_tier_running(run, policies, deadline, account):
    run(SET).succeeded()
    launch(account, "NDB_DataNodeVM", "r5d.large")
    for component in ("NDB_MGM_VM", "PrimaryLambdaFSClientVM", "ZooKeeperVM"):
        launch(account, component)
    run().rejected("r5d.large", "lambdafs_stop_after")
    ended = deadline.outcome(deadline.expire())
    assert ended.status == "FAILED"
    assert {step: one["Error"] for step, one in json.loads(ended.cause).items()} == {"NDB": "InstanceStore"}
    assert set(running(account).values()) == {"NDB_DataNodeVM", "NDB_MGM_VM"}
    assert "InstanceStore" in run(playbook="playbooks/status.yml").text


def test_without_a_management_server_ndb_stops_only_after_its_writers(run, policies, deadline, account):
    """The EKS node belongs to no node group that could be scaled, so no step stops it."""
    run(SET).succeeded()
    launch(account, "OpenWhiskInvoker")
    (node,) = running(account)
    tags = [{"Key": "eks:cluster-name", "Value": EKS_CLUSTER}, {"Key": "eks:nodegroup-name", "Value": "busy"}]
    account.ec2.create_tags(Resources=[node], Tags=tags)
    launch(account, "NDB_DataNodeVM")
    ended = deadline.outcome(deadline.expire())
    assert {step: one["Error"] for step, one in json.loads(ended.cause).items()} == {"NDB": "Writers"}
    run(playbook="playbooks/stop.yml", options=("--tags", "ndb")).failed(node)
    assert len(running(account)) == 2

    account.ec2.terminate_instances(InstanceIds=[node])
    launch(account, "PrimaryHopsFSClientVM")
    assert deadline.outcome(deadline.start()).status == "SUCCEEDED"
    assert not running(account)


def test_the_tiers_stop_in_order_and_a_run_does_not_interfere(run, policies, deadline, account, client):
    run(SET).succeeded()
    sizes = ("lambdafs_client_count=2", "lambdafs_ndb_sql_count=1")
    run(*sizes, playbook="tests/e2e/playbooks/account_lifecycle.yml", options=("--tags", "provision")).succeeded()
    run(playbook="tests/e2e/playbooks/account_eks.yml").succeeded()
    launch(account, "edited")
    before, others, eks = running(account), running(account, "other"), client("eks")

    def node_groups():
        names = eks.list_nodegroups(clusterName=EKS_CLUSTER)["nodegroups"]
        found = [eks.describe_nodegroup(clusterName=EKS_CLUSTER, nodegroupName=name)["nodegroup"] for name in names]
        return [(one["tags"]["DesiredSize"], one["status"]) for one in found]

    arn = deadline.start()
    wait_for(lambda: node_groups() == [("0", "UPDATING")] * 2, "the update of the node groups")
    run().rejected("lambdafs_stop_after", "start.yml")
    assert set(before.values()) - set(running(account).values()) == {"LambdaFSClientVM"}, "the nodes are awaited"
    # This API does not drain nodes
    account.ec2.terminate_instances(InstanceIds=[one for one, name in before.items() if name.startswith("OpenWhisk")])
    run("_deadline_waits=true", "lambdafs_eks_cluster_name=forgotten").unchanged()
    assert deadline.outcome(arn, 0).status == "SUCCEEDED"
    assert stopped_together(deadline, arn, before) == [
        {"PrimaryLambdaFSClientVM", "PrimaryHopsFSClientVM"},
        {"NDB_SQL_VM"},
        {"NDB_DataNodeVM", "NDB_MGM_VM"},
        {"ZooKeeperVM"},
        {"edited"},
    ]
    assert (running(account), running(account, "other")) == ({}, others)
    run(f"confirm_teardown={CLUSTER}", uninspected(account), playbook="playbooks/teardown.yml").succeeded()


def test_a_timer_that_was_not_aborted_yields_to_a_newer_one(run, policies, deadline, account):
    run(SET).succeeded()
    launch(account, "ZooKeeperVM")
    older = deadline.start(10)
    deadline.start(3600)
    assert deadline.outcome(older).status == "SUCCEEDED"
    assert list(running(account).values()) == ["ZooKeeperVM"]


def test_it_is_remembered_moved_changed_and_removed(run, policies, deadline, client, tmp_path):
    assert run(SET, options=("--check", "--diff")).succeeded().changed_hosts
    assert deadline.machines() == []
    run(SET).succeeded()
    timers = {deadline.timer()}
    run(SET, options=("--check",)).unchanged()
    assert {deadline.timer()} == timers
    with ThreadPoolExecutor() as pool:
        long_run = pool.submit(run, f"until_file={tmp_path}/done")
        poll(lambda: timers.add(deadline.timer()), lambda _: len(timers) == 3, 200)
        (tmp_path / "done").touch()
    long_run.result().unchanged()
    assert [timer.deadline - timer.started for timer in timers] == [timedelta(hours=8, minutes=1)] * 3
    run("lambdafs_stop_after=90m", "lambdafs_instance_timeout=1200").succeeded()
    run("lambdafs_instance_timeout=1200").unchanged()
    assert deadline.timer().deadline - deadline.timer().started == timedelta(minutes=91)
    run("lambdafs_stop_after=never").succeeded()
    assert (deadline.machines(), client("iam").list_roles()["Roles"]) == ([], [])
    run('{"lambdafs_stop_after": false}').unchanged()


def test_a_scheduled_job_starts_a_timer_but_does_not_move_it(run, policies, deadline):
    scheduled = ("awx_job_launch_type=scheduled", '{"__lambdafs_scope": {"playbook": "verify"}}')
    run(SET, *scheduled).succeeded()
    timer = deadline.timer()
    run(*scheduled).unchanged()
    assert deadline.timer() == timer


def test_a_first_run_that_fails_before_any_instance_is_armed_until_teardown(run, policies, deadline, account, client):
    run(SET, *ONLY_ZOOKEEPER, playbook="site.yml", options=("--tags", "preflight")).unchanged()
    assert deadline.machines() == []
    run(SET, *ONLY_ZOOKEEPER, playbook="site.yml").failed("inventory")
    assert (deadline.timer().status, running(account)) == ("RUNNING", {})
    assert deadline.outcome(deadline.start()).status == "SUCCEEDED"
    run(f"confirm_teardown={CLUSTER}", playbook="playbooks/teardown.yml").succeeded()
    assert (deadline.machines(), client("iam").list_roles()["Roles"]) == ([], [])


def test_rejected_deadlines_change_nothing(run, policies, deadline, client):
    run("lambdafs_stop_after=8", playbook="site.yml").rejected("lambdafs_stop_after", "'8'")
    run(SET, "lambdafs_ndb_datanode_instance_type=r5d.large").rejected("r5d.large")
    with attached(client("iam"), released_policy("0.2.0")):
        run().unchanged()
        run(SET).rejected("lambdafs_stop_after", "iam_policy.yml")
        run(f"confirm_teardown={CLUSTER}", playbook="playbooks/teardown.yml").succeeded()
    foreign = deadline.client.create_state_machine(
        name=f"{CLUSTER}-deadline",
        definition=json.dumps({"StartAt": "End", "States": {"End": {"Type": "Succeed"}}}),
        roleArn="arn:aws:iam::123456789012:role/theirs",
    )["stateMachineArn"]
    run(SET).rejected(foreign)
    run(f"confirm_teardown={CLUSTER}", playbook="playbooks/teardown.yml").succeeded()
    assert deadline.machines() == [foreign]
