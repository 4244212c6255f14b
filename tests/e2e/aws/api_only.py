"""The lab's AWS API without VMs, and playbooks run against it. conftest.py exports the fixtures."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import boto3
import pytest

from tests.e2e.aws.teardown_account import Account
from tests.e2e.harness.lab_under_test import OBSERVING, wait_for
from tests.e2e.harness.shell import TASK_RECORDER
from tests.repository import ROOT

CLUSTER = "doomed"
EKS_CLUSTER = f"{CLUSTER}-eks-cluster"


@contextmanager
def served(**lab_variables: str) -> Iterator[str]:
    """Serve an AWS API without VMs, and yield its endpoint. Arguments are the lab's variables."""
    environment = os.environ | {
        "LAMBDAFS_LAB_DETACHMENT_SECONDS": "12",
        "LAMBDAFS_LAB_NAT_SECONDS": "1",
        "LAMBDAFS_LAB_PUBLISHED_AMIS": "no",
        "LAMBDAFS_LAB_ROLE_SECONDS": "2",
        "PYTHONPATH": str(ROOT),
        **{f"LAMBDAFS_LAB_{name}": value for name, value in lab_variables.items()},
    }
    command = [sys.executable, "-m", "tests.e2e.aws.teardown_cloud"]
    with subprocess.Popen(
        command, cwd=ROOT, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as server:
        assert server.stdout is not None
        yield server.stdout.readline().strip()
        server.communicate("")


@pytest.fixture(scope="module")
def endpoint() -> Iterator[str]:
    with served() as url:
        yield url


@pytest.fixture
def environment(endpoint: str, tmp_path: Path) -> dict[str, str]:
    """The environment for ansible-playbook to use that API, and no other cluster's files."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("AWS_", "ANSIBLE_", "LAMBDAFS_"))}
    return kept | {
        **TASK_RECORDER,
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_INVENTORY": os.devnull,
        "AWS_ACCESS_KEY_ID": "testing-key-id",
        "AWS_SECRET_ACCESS_KEY": "testing-secret-key",
        "AWS_ENDPOINT_URL": endpoint,
        "AWS_REGION": "us-east-1",
        "LAMBDAFS_CLUSTER_NAME": CLUSTER,
        "LAMBDAFS_STATE_DIR": str(tmp_path),
    }


@pytest.fixture
def account(endpoint: str) -> Account:
    """An account that contains another cluster and a foreign VPC."""
    urllib.request.urlopen(urllib.request.Request(f"{endpoint}/moto-api/reset", method="POST")).close()  # noqa: S310
    session = boto3.Session("testing-key-id", "testing-secret-key", region_name="us-east-1")
    clients = [session.client(service, endpoint_url=endpoint, config=OBSERVING) for service in ("ec2", "autoscaling")]
    created = Account(*clients)
    created.add_cluster("other", "10.1.0.0/16")
    return created


def playbook_command(*arguments: str, playbook: str = "playbooks/teardown.yml") -> list[str]:
    return [str(Path(sys.executable).with_name("ansible-playbook")), playbook, *arguments]


def play(
    environment: dict[str, str], *arguments: str, playbook: str = "playbooks/teardown.yml"
) -> subprocess.CompletedProcess[str]:
    command = playbook_command(*arguments, playbook=playbook)
    return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)


def uninspected(account: Account) -> str:
    """The setting that lets a teardown delete the cluster's instances, which run nothing that it could inspect."""
    found = account.ec2.describe_instances(Filters=[{"Name": "tag:Cluster", "Values": [CLUSTER]}])["Reservations"]
    tags = [tag for reservation in found for instance in reservation["Instances"] for tag in instance["Tags"]]
    return ",".join(["confirm_data_loss=ndb", *(tag["Value"] for tag in tags if tag["Key"] == "Name")])


def changed(result: subprocess.CompletedProcess[str]) -> int:
    found = re.search(r"changed=(\d+)", result.stdout)
    assert found, result.stdout + result.stderr
    return int(found[1])


def await_settled(account: Account) -> None:
    wait_for(
        lambda: account.states() <= {"running", "available", "terminated", "deleted"}, "a steady state of the account"
    )


def settled_resources(account: Account) -> dict[str, str]:
    """Every resource, once none of them changes by itself."""
    await_settled(account)
    return account.everything()
