"""A deployment that jobs of AWX and a laptop share, from the first run to the teardown.

The tests of this module share one lab, build on each other, and run in file order. If LAMBDAFS_AWX_IMAGE names a local
image that was built from execution-environment.yml, each job runs in a container of that image.
"""

from __future__ import annotations

import json
import os
import signal
import subprocess
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import ANY

import pytest

from lab.aws.api import LIMITED_KEY
from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.aws.scaling import running
from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.journals import failing
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Task
from tests.e2e.harness.site import CLUSTER, Site, kill_tree, running_site
from tests.e2e.services.awx_api import running_controller
from tests.e2e.services.awx_jobs import Awx, Job, in_image, login
from tests.e2e.services.database import MANAGER

pytestmark = pytest.mark.e2e

SETTINGS = (
    "lambdafs_zookeeper_count=1",
    "lambdafs_ndb_datanode_count=1",
    "lambdafs_ndb_replicas=1",
    "lambdafs_driver_lambdafs_count=0",
    "lambdafs_driver_hopsfs_count=0",
    "lambdafs_eks=false",
    "lambdafs_nat_gateway=false",
    "lambdafs_namenode_deployments=1",
    "lambdafs_availability_zones=us-east-1b,us-east-1c",  # EKS, which a later job adds, needs them
)
WITH_OPENWHISK = {
    "lambdafs_eks": True,
    "lambdafs_nat_gateway": True,
    "lambdafs_eks_core_count": 1,
    "lambdafs_eks_invoker_count": 1,
    "lambdafs_driver_lambdafs_count": 1,
}
GROUPS = {"all", "aws_ec2", "zookeeper", "ndb_mgmd", "ndb_datanode"}
SERVER = "lambdafs-zookeeper-0"
DATA_NODE = "ndb-datanode-type1-0"
SHARED = ("-e", "lambdafs_state_store=parameter_store")
OF_THE_LAB = {
    # Git does not clone a plain path that another user owns
    "eks_openwhisk_chart_git": "file://{{ eks_openwhisk_chart_git }}",
    "ndb_common_archive": "",
    "ndb_common_archive_checksum": "",
}
"""Paths on this machine. The lab's published images need no archive of NDB."""


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """A separate lab, which all tests of this module share, with a laptop's playbooks."""
    directory = tmp_path_factory.mktemp("runner")
    with running_site("runner", directory, *SETTINGS) as running:
        yield running


@pytest.fixture(scope="module")
def awx(site: Site, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Awx]:
    """The objects that awx.yml creates from the laptop's settings."""
    directory = tmp_path_factory.mktemp("awx")
    project = copy_checkout(directory / "project")
    with running_controller(project) as (address, controller):
        given = {
            "awx_project_url": "https://git.example/lambdafs.cluster.git",
            "awx_execution_environment": "registry.example/lambdafs-ee:1",
            "awx_aws_access_key": LIMITED_KEY,
            "awx_settings": OF_THE_LAB,
        }
        laptop = replace(site, environment=site.environment | login(address))
        laptop.play("playbooks/awx.yml", "-e", json.dumps(given)).succeeded()
        endpoint = {"AWS_ENDPOINT_URL": site.environment["AWS_ENDPOINT_URL"]}
        if image := os.environ.get("LAMBDAFS_AWX_IMAGE"):
            chart = Path(site.environment["LAMBDAFS_LAB_STATE"], "openwhisk-deploy-kube")
            container = in_image(image, site.environment["CONTAINERS_CONF"], chart)
            yield Awx(controller, project, directory, endpoint, container)
        else:
            # The lab's PATH has the Helm that an execution environment has
            yield Awx(controller, project, directory, endpoint | {"PATH": site.environment["PATH"]})


def parameters(site: Site) -> dict[str, str]:
    """The deployment's parameters in Parameter Store, by name."""
    pages = site.client("ssm").get_paginator("get_parameters_by_path")
    path = f"/LambdaFS/{CLUSTER}/"
    found: list[dict[str, Any]] = [
        one for page in pages.paginate(Path=path, Recursive=True, WithDecryption=True) for one in page["Parameters"]
    ]
    return {one["Name"].removeprefix(path): one["Value"] for one in found}


def state(site: Site) -> dict[str, str]:
    return {name: value for name, value in parameters(site).items() if name.startswith("state/")}


def vms(changed: dict[str, int]) -> dict[str, int]:
    """Without the control node, which may have to learn host keys."""
    return {host: number for host, number in changed.items() if host != "localhost"}


def changes_by_vm(job: Job, *groups: str) -> dict[str, int]:
    """Assert that the plays found the hosts of these groups; returns the number of changed tasks by VM."""
    assert job.unmatched.isdisjoint({*GROUPS, *groups})
    return vms(job.changed)


def test_the_workflow_deploys_into_an_empty_account(site: Site, awx: Awx) -> None:
    awx.synchronize()
    awx.launch("provision").succeeded()
    awx.synchronize()
    job = awx.launch("site").succeeded()
    assert changes_by_vm(job).keys() == {SERVER, MANAGER, DATA_NODE}
    password = state(site)["state/ndb_password"]
    assert len(password) >= 20
    assert password not in job.output


@pytest.mark.parametrize("template", ["ndb", "verify"])
def test_a_later_job_finds_the_deployment_unchanged(site: Site, awx: Awx, template: str) -> None:
    before = state(site)
    job = awx.launch(template).succeeded()
    assert changes_by_vm(job) == dict.fromkeys((SERVER, MANAGER, DATA_NODE), 0)
    assert state(site) == before


def test_the_workflow_scales(site: Site, awx: Awx) -> None:
    before = state(site)
    answers = {"lambdafs_hopsfs_client_count": 1}
    awx.launch("resize", **answers).succeeded()
    awx.synchronize()
    job = awx.launch("clients", **answers).succeeded()
    (client,) = running(site, Component="HopsFSClientVM")
    assert changes_by_vm(job, "client_hopsfs")[client["InstanceId"]] > 0
    assert state(site) == before | {"state/vm_ssh_key": ANY, "state/vm_ssh_key.pub": ANY}


def test_a_run_from_a_laptop_changes_nothing(site: Site) -> None:
    before = state(site)
    result = site.play("site.yml", *SHARED).succeeded()
    assert len(result.changed) == 5
    assert set(vms(result.changed).values()) == {0}
    assert state(site) == before
    directory = site.state
    assert (directory / "ndb_password").read_text(encoding="ascii") == before["state/ndb_password"]


def test_a_job_reports_who_holds_the_lock(site: Site, awx: Awx) -> None:
    with subprocess.Popen(
        site.command("site.yml", "--tags", "network", *SHARED),
        cwd=site.checkout,
        env=site.environment,
        stdout=subprocess.DEVNULL,
    ) as laptop:
        try:
            wait_for(lambda: f'"pid": {laptop.pid},' in parameters(site).get("lock", ""), "the lock")
            os.kill(laptop.pid, signal.SIGSTOP)
            job = awx.launch("ndb")
        finally:
            kill_tree(laptop.pid)
    assert job.status == "failed"
    assert f"root@{os.uname().nodename} (process {laptop.pid}" in job.output


def test_the_workflow_adds_eks_and_openwhisk(site: Site, awx: Awx) -> None:
    job = awx.run_workflow("deploy", **WITH_OPENWHISK).succeeded()
    assert changes_by_vm(job, "driver_lambdafs")
    assert [name for name in state(site) if name.startswith("state/openwhisk/")]


def test_a_job_without_the_eks_stage_verifies_openwhisk(awx: Awx) -> None:
    job = awx.launch("verify", **WITH_OPENWHISK).succeeded()
    assert "[SUCCESS]" in job.output


def test_the_status_job_reaches_every_tier(awx: Awx) -> None:
    job = awx.launch("status", status_format="json", **WITH_OPENWHISK).succeeded()
    report = json.loads(job.printed(Task("Print the deployment status")))
    assert [server["mode"] for server in report["zookeeper"]["servers"]] == ["leader"]
    assert {node["state"] for node in report["ndb"]["nodes"]} == {"started", "connected"}
    assert report["openwhisk"]["release"]["status"] == "deployed"
    assert len(report["openwhisk"]["deployments"]) == 1


@failing("ndb-datanode")
def test_teardown_leaves_nothing(site: Site, awx: Awx) -> None:
    awx.launch("teardown", confirm_teardown=CLUSTER).succeeded()
    assert not resource_counts(site.client("ec2"))
    assert state(site) == {}
