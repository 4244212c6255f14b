"""The full report, from the findings as the role status passes them."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

from tests.unit.plugins.module_utils.status.cases import EMPTY, ensemble, vm
from tests.unit.roles.role_templates import Roles

SERVERS = [vm("ZooKeeperVM", index) for index in range(3)]
ON_AWS = {
    "__status_listed": {"resources": EMPTY | {"instances": SERVERS}},
    "__status_deadline": {"report": {"state": "off", "text": "none"}},
    "__lambdafs_vm_tiers": [],
    "aws_prices_found": {},
    "ansible_inventory_sources": ["hosts.yml"],
}


def hosts(**of_first: Any) -> dict[str, dict[str, Any]]:
    """The variables of three ZooKeeper servers. The third did not answer over SSH."""
    answers = ensemble([], "follower", "leader", "follower")
    found = {
        server["name"]: {"instance_id": server["id"], "__status_zookeeper_answer": answer}
        for server, answer in zip(SERVERS, answers, strict=True)
    }
    found["vm-0"] |= of_first
    return found


def plan(hostvars: dict[str, dict[str, Any]], **given: Any) -> Any:
    inventory = {"groups": {"all": list(hostvars), "zookeeper": list(hostvars)}, "hostvars": hostvars}
    role = Roles("settings", "status", lambdafs_region="us-east-1", __lambdafs_login_commands=[], **inventory, **given)
    return role.value("__status_findings | lambdafs.cluster._status_plan(groups, hostvars)")


def notes(planned: Any) -> list[str]:
    return [server["note"] for server in planned["report"]["zookeeper"]["servers"]]


def test_a_deployment_on_aws_has_answers_costs_and_a_deadline():
    planned = plan(hosts(), **ON_AWS)
    assert notes(planned) == ["", "", "no SSH: timed out"]
    assert planned["report"]["costs"]["per_hour"] > 0
    assert planned["report"]["deadline"]["state"] == "off"
    assert planned["inventory_problems"] == planned["report"]["problems"] == []


def test_a_skipped_host_is_reported_as_not_queried():
    skipped = hosts() | {"vm-2": {"instance_id": SERVERS[2]["id"]}}
    assert notes(plan(skipped, **ON_AWS))[2] == "not queried: this run skipped it"


def test_a_vm_that_the_inventory_lacks_is_a_problem_and_fails_the_run():
    planned = plan({name: found for name, found in hosts().items() if name != "vm-2"}, **ON_AWS)
    (problem,) = planned["inventory_problems"]
    assert "vm-2" in problem
    assert problem in planned["report"]["problems"]


def test_a_vm_that_only_the_settings_have_is_a_problem_but_does_not_fail_the_run():
    role = Roles("settings", lambdafs_size="trial", groups={})
    planned = plan(hosts(), **ON_AWS | {"__lambdafs_vm_tiers": role.value("__lambdafs_vm_tiers")})
    assert "ndb-manager-node-0" in " ".join(planned["report"]["problems"])
    assert planned["inventory_problems"] == []


def test_a_deadline_that_cannot_be_read_shows_the_error():
    planned = plan(hosts(), **ON_AWS | {"__status_deadline": {"msg": "access denied"}})
    assert planned["report"]["deadline"] == {"state": "unknown", "text": "access denied"}


def test_a_certificate_that_expires_soon_is_listed():
    end = (datetime.now(UTC) + timedelta(days=3, hours=1)).strftime("%Y%m%d%H%M%SZ")
    planned = plan(hosts(), _eks_openwhisk_certificate_info={"not_after": end}, **ON_AWS)
    assert [one["days"] for one in planned["report"]["ends_soon"]] == [3]


def test_own_machines_need_nothing_from_aws_and_list_their_own_problems():
    planned = plan(
        hosts(__status_vm_check={"problems": ["a disk is full"]}),
        lambdafs_cloud="none",
        __lambdafs_listed=EMPTY | {"instances": SERVERS},
        _own_hosts_plan={"unreachable_hosts": ["no route"], "problems": []},
        _own_hosts_firewall_drift=["a port is open"],
    )
    assert planned["report"]["problems"] == ["no route", "a port is open", "a disk is full"]
    assert planned["report"].keys().isdisjoint({"costs", "deadline"})
    assert planned["inventory_problems"] == []
