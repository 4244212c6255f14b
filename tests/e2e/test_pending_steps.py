"""Where a plan says that a deployment is current, the tasks that it skips would change nothing."""

from __future__ import annotations

import pytest

from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.result import Task

pytestmark = pytest.mark.e2e

FORCED = {"LAMBDAFS_FORCE_STEPS": "1"}
TEMPLATES = Task("Create or update the launch templates")
SKIPPED_BY_PLANS = (
    Task("Create or update the VPC"),
    Task("Create or update the internet gateway"),
    Task("Create or update the subnets"),
    Task("Start creating the NAT gateway"),
    Task("Route the public subnets to the internet gateway"),
    Task("Route the private subnets to the NAT gateway"),
    Task("Create or update the security group"),
    Task("Create the missing VMs"),
    TEMPLATES,
    Task("Create, update and scale the Auto Scaling groups"),
    Task("Create or update the IAM roles"),
    Task("Add security group rules between EKS nodes and VMs"),
    Task("Create the launch templates of new node groups"),
    Task("Create the default StorageClass"),
    Task("Keep upgrades from restarting the services of all VMs at once"),
    Task("Write zoo.cfg and create the ZooKeeper directories"),
    Task("Write the systemd units of ZooKeeper and its metrics exporter"),
    Task("Enable ZooKeeper, and start it on existing members"),
    Task("Write the management server's systemd units, scripts and directories"),
    Task("Enable and start the management server"),
    Task("Enable the unit that delays shutdown until the data nodes have stopped"),
    Task("Write the data node's systemd unit, scripts and data directory"),
    Task("Enable the data node, and start it unless it is new to an existing cluster"),
    Task("Record the started node IDs on the data nodes"),
    Task("Write my.cnf and the SQL node's systemd unit"),
    Task("Enable and start the SQL node"),
    Task("Generate the self-signed TLS certificate"),
    Task("Create the TLS Secret so that the chart does not generate one"),
    Task("Write the Secret with the NameNodes' key"),
    Task("Write Hadoop's configuration"),
    Task("Authorize the deployment's SSH key"),
    Task("Write the utility's configuration and create its output directories"),
)


def test_the_tasks_that_plans_skip_change_nothing(complete):
    result = complete.shell("LAMBDAFS_FORCE_STEPS=1 ansible-playbook site.yml", "--skip-tags", "verify").unchanged()
    assert [task for task in SKIPPED_BY_PLANS if "\nok: " not in result.of_task(task)] == []


def test_an_option_that_only_the_task_has_is_found(complete, tmp_path):
    edited = complete.of_checkout(copy_checkout(tmp_path))
    tasks, module = edited.checkout / "roles/aws_scaling/tasks/groups.yml", "module: amazon.aws.ec2_launch_template\n"
    tasks.write_text(tasks.read_text("utf-8").replace(module, f"{module}    ebs_optimized: true\n"), "utf-8")
    dry_run = ("site.yml", "--tags", "scaling", "--check")
    assert "\nchanged: " not in complete.play(*dry_run, environment=FORCED).succeeded().of_task(TEMPLATES)
    assert "\nchanged: " in edited.play(*dry_run, environment=FORCED).succeeded().of_task(TEMPLATES)
