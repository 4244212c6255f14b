# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The inventory compared with EC2: each case in which a run would skip VMs, or use foreign ones, is one line."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.inventory import (
    INVENTORY,
    absence_problems,
    hosts_of,
    identity_problem,
    inventory_problems,
)

DEPLOYMENT = {"cluster_name": "prod", "project": "LambdaFS", "region": "eu-west-1"}
TIERS = [
    {"name": "zookeeper", "component": "ZooKeeperVM", "vm_name": "zk-{index}", "types": 1, "count": 2},
    {"name": "ndb_datanode", "component": "NDB_DataNodeVM", "vm_name": "node{type}-{index}", "types": 2, "count": 2},
]


def vm(name: str, state: str = "running", component: str = "ZooKeeperVM", index: int = 0) -> dict[str, Any]:
    tags = {"Component": component, "Index": str(index)}
    return {"id": f"i-{name}", "name": name, "state": state, "private_ip_address": f"10.0.0.{index}", "tags": tags}


def host(name: str, instance_id: str = "", cluster: str = "prod", address: str = "") -> dict[str, str]:
    return {"name": name, "instance_id": instance_id, "cluster": cluster, "address": address}


ALL = [
    vm("zk-0"),
    vm("zk-1", index=1),
    vm("node1-0", component="NDB_DataNodeVM"),
    vm("node2-1", component="NDB_DataNodeVM", index=1),
]


def test_all_vms_in_the_inventory_are_not_a_problem() -> None:
    assert inventory_problems([host(one["name"], one["id"]) for one in ALL], ALL, DEPLOYMENT) == []
    assert absence_problems(TIERS, ALL) == []


def test_a_custom_inventory_needs_no_instance_ids() -> None:
    hosts = [host("zk-0", cluster=""), host("second", cluster="", address="10.0.0.1"), host("bystander", cluster="")]
    assert inventory_problems(hosts, ALL[:2], DEPLOYMENT) == []


def test_an_empty_inventory_is_reported_with_the_fix() -> None:
    (problem,) = inventory_problems([], ALL[:2], DEPLOYMENT, ["/etc/ansible/hosts"])
    assert problem.startswith("zk-0 (i-zk-0), zk-1 (i-zk-1) of prod in eu-west-1 are running")
    assert "(/etc/ansible/hosts)" in problem
    assert f"pass -i {INVENTORY}" in problem
    assert INVENTORY.is_file()


def test_a_vm_that_the_inventory_lacks_is_reported() -> None:
    (problem,) = inventory_problems([host("zk-0", "i-zk-0")], [*ALL[:2], vm("old", "stopped")], DEPLOYMENT)
    assert problem.startswith("zk-1 (i-zk-1) of prod")


def test_vms_of_another_deployment_are_reported_with_it() -> None:
    hosts = [host("zk-0", "i-zk-0"), host("zk-9", "i-zk-9", "other")]
    (problem,) = inventory_problems(hosts, ALL[:1], DEPLOYMENT)
    assert problem.startswith("The inventory contains zk-9 (i-zk-9), of other, which AWS does not list for prod")


def test_two_vms_of_one_name_are_one_host() -> None:
    duplicates = [vm("zk-0"), {**vm("zk-0"), "id": "i-twin"}]
    (problem,) = inventory_problems([host("zk-0", "i-twin")], duplicates, DEPLOYMENT)
    assert "i-zk-0 and i-twin are both named zk-0" in problem


def test_stopped_and_missing_vms_are_reported_with_the_fix() -> None:
    stopped, gone = absence_problems(TIERS, [ALL[0], vm("zk-1", "stopped", index=1), ALL[2]])
    assert stopped.startswith("zk-1 (i-zk-1) is stopped")
    assert "playbooks/start.yml" in stopped
    assert "site.yml --tags compute" in stopped
    assert gone.startswith("AWS has no node2-1;")


@pytest.mark.parametrize(
    ("tags", "named"),
    [
        (["zookeeper"], "zk-0, zk-1;"),
        (["ndb"], "node1-0, node2-1;"),
        (["ndb", "verify"], "zk-0, zk-1, node1-0"),
        (["all"], "zk-0"),
    ],
)
def test_a_tag_of_one_tier_requires_only_its_vms(tags: list[str], named: str) -> None:
    (problem,) = absence_problems(TIERS, [], tags)
    assert problem.startswith(f"AWS has no {named}")


def test_checks_before_provisioning_report_no_missing_vm() -> None:
    assert absence_problems(TIERS, [], ["preflight"]) == []


def test_another_deployment_is_detected_without_querying_aws() -> None:
    sought = {**DEPLOYMENT, "path": "inventory/x.yml"}
    assert identity_problem(sought, DEPLOYMENT) == ""
    assert identity_problem({}, DEPLOYMENT) == ""
    problem = identity_problem({**sought, "region": "us-east-1"}, DEPLOYMENT)
    assert (
        "searched for the VMs of lambdafs_region=us-east-1, but the playbook targets lambdafs_region=eu-west-1"
        in problem
    )


def test_hosts_are_read_from_their_variables() -> None:
    variables = {"a": {"instance_id": "i-1", "lambdafs_cluster": "prod", "private_ip_address": "10.0.0.1"}, "b": {}}
    assert hosts_of(["a", "b"], variables) == [host("a", "i-1", address="10.0.0.1"), host("b", cluster="")]
