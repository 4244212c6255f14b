"""Runs that address a deployment that does not exist or is of a newer release, or have no inventory. Uses no VMs."""

from __future__ import annotations

import re

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.state import databases

from tests.e2e.aws.api_only import CLUSTER, settled_resources
from tests.e2e.aws.api_operator import client, policies, run, running
from tests.e2e.aws.teardown_account import cluster_tags, spec
from tests.e2e.harness.site import ONLY_ZOOKEEPER
from tests.repository import ROOT

__all__ = ["client", "policies", "run"]

pytestmark = pytest.mark.e2e

RELEASE = yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["version"]
TAG = "Release:lambdafs.cluster"
NETWORK = {"playbook": "site.yml", "options": ("--tags", "network")}
SMALL = (*ONLY_ZOOKEEPER, "lambdafs_nat_gateway=false")


def test_a_run_with_another_name_names_the_deployment_and_creates_nothing(run, policies, account):
    tags = [*cluster_tags(CLUSTER), {"Key": "Component", "Value": "ZooKeeperVM"}]
    image = account.ec2.describe_images()["Images"][0]["ImageId"]
    account.ec2.run_instances(ImageId=image, MinCount=1, MaxCount=1, **spec("instance", tags))
    before, typo = settled_resources(account), "lambdafs_cluster_name=typo"
    stopped = run(typo, playbook="playbooks/stop.yml").rejected("typo", CLUSTER)
    assert "$0.00" not in stopped.text
    for playbook in ("start", "backup"):
        run(typo, playbook=f"playbooks/{playbook}.yml").rejected("typo", CLUSTER)
    for playbook in ("status", "teardown"):
        assert CLUSTER in run(typo, "confirm_teardown=typo", playbook=f"playbooks/{playbook}.yml").unchanged().warnings
    assert account.everything() == before
    run(typo, *re.findall(r"-e (lambdafs_\w+=\w+)", stopped.errors), playbook="playbooks/stop.yml").succeeded()
    assert running(account) == {}


def test_a_run_without_an_inventory_gives_hopsfs_its_own_database_and_keeps_it(run, policies, account, tmp_path):
    empty = tmp_path / "empty.yml"
    empty.write_text("all: {}\n", encoding="utf-8")
    without_inventory = NETWORK | {"options": (*NETWORK["options"], "-i", str(empty))}
    run(*SMALL, **without_inventory).succeeded()
    run(*SMALL, **without_inventory).unchanged()
    (tag,) = account.ec2.describe_tags(Filters=[{"Name": "key", "Values": [databases.TAG]}])["Tags"]
    assert tag["Value"] == "lambdafs=vanilla_hopsfs hopsfs=hopsfs_metadata"


def test_an_older_release_changes_nothing_unless_confirmed(run, policies, account):
    def recorded():
        return account.ec2.describe_tags(Filters=[{"Name": "key", "Values": [TAG]}])["Tags"]

    run(*SMALL, **NETWORK).succeeded()
    (tag,) = recorded()
    assert tag["Value"] == RELEASE
    account.ec2.delete_tags(Resources=[tag["ResourceId"]], Tags=[{"Key": TAG}])
    run(*SMALL, **NETWORK).succeeded()
    assert recorded() == [tag], "a deployment without a record is taken over"

    account.ec2.create_tags(Resources=[tag["ResourceId"]], Tags=[{"Key": TAG, "Value": "99.0.0"}])
    before = settled_resources(account)
    for playbook in ("site.yml", "playbooks/start.yml"):
        run(*SMALL, playbook=playbook).rejected("99.0.0", f"confirm_downgrade={CLUSTER}")
    run(*SMALL, f"confirm_downgrade={CLUSTER}", **NETWORK).unchanged()
    for playbook in ("status", "stop"):
        run(*SMALL, playbook=f"playbooks/{playbook}.yml").unchanged()
    assert account.everything() == before
    run(f"confirm_teardown={CLUSTER}", playbook="playbooks/teardown.yml").succeeded()
    assert account.subnets_of(CLUSTER) == []
