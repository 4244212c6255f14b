"""Fixtures that run playbooks as the limited operator, against the lab's API without VMs."""

from __future__ import annotations

import subprocess

import boto3
import pytest

from lab.aws.api import LIMITED_KEY
from tests.e2e.aws.api_only import CLUSTER, play
from tests.e2e.aws.deadline import Deadline, create_policies
from tests.e2e.harness.lab_under_test import OBSERVING
from tests.e2e.harness.result import Result
from tests.e2e.harness.shell import extra_vars

OFFICE = "11.0.0.7/32"
"""A public address for security group rules, which nothing contacts. EKS refuses the ranges for documentation."""
SET = "lambdafs_stop_after=8h"
SMALL = (
    SET,
    "lambdafs_zookeeper_count=1",
    "lambdafs_client_count=1",
    "lambdafs_availability_zones=us-east-1b,us-east-1c",  # preflight does not know that EKS needs them
    "aws_prices_ask=false",
    *(f"lambdafs_{tier}_count=0" for tier in ("ndb_mgmd", "ndb_datanode", "driver_lambdafs", "driver_hopsfs")),
)
PROVISIONING = {"playbook": "tests/e2e/playbooks/account_tags.yml", "options": ("-i", "inventory/lambdafs.aws_ec2.yml")}


@pytest.fixture
def client(endpoint, account):
    session = boto3.Session("testing-key-id", "testing-secret-key", region_name="us-east-1")
    return lambda service: session.client(service, endpoint_url=endpoint, config=OBSERVING)


@pytest.fixture
def deadline(client):
    return Deadline(client("stepfunctions"))


@pytest.fixture
def run(environment, tmp_path):
    key = tmp_path / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key)], check=True)
    common = (
        f"lambdafs_ssh_private_key_file={key}",
        "lambdafs_host_keys=first_contact",
        f"lambdafs_operator_cidrs={OFFICE}",
        "lambdafs_size=trial",
        "preflight_check_software=false",
    )

    def as_operator(*settings, playbook="tests/e2e/playbooks/deadline_only.yml", options=()):
        limited = environment | {"AWS_ACCESS_KEY_ID": LIMITED_KEY}
        done = play(limited, *extra_vars(*common, *settings), *options, playbook=playbook)
        return Result(done.returncode, done.stdout + done.stderr)

    return as_operator


@pytest.fixture
def policies(run, client):
    create_policies(client("iam"), run(SET, playbook="playbooks/iam_policy.yml").succeeded().output)


def running(account, cluster=CLUSTER):
    """The component of each running instance."""
    filters = [{"Name": "tag:Cluster", "Values": [cluster]}, {"Name": "instance-state-name", "Values": ["running"]}]
    return {
        one["InstanceId"]: {tag["Key"]: tag["Value"] for tag in one["Tags"]}.get("Component")
        for reservation in account.ec2.describe_instances(Filters=filters)["Reservations"]
        for one in reservation["Instances"]
    }
