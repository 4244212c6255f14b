"""What a teardown deletes only if confirm_data_loss names it. tests/ndb/test_teardown_losses.py has a real server."""

from __future__ import annotations

import random
import re
import shlex

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import HOSTS_FILE, Record
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown.host import Host
from ansible_collections.lambdafs.cluster.plugins.module_utils.teardown_losses.host import KEPT_RESULTS, inspect_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.teardown_losses.plan import (
    aws_teardown_losses,
    own_teardown_losses,
    teardown_hosts,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.teardown_losses.tables import NDB_TABLE

from tests.repository import ROOT

COMPONENTS = {"sql": "NDB_MGM_VM", "data": "NDB_DataNodeVM", "driver": "PrimaryHopsFSClientVM", "zk": "ZooKeeperVM"}
BLANK = {"foreign": [], "lists_ndb": False, "sql_problem": "", "has_data_node": False, "kept_results": []}
HEALTHY = {"sql": BLANK | {"lists_ndb": True}, "data": BLANK | {"has_data_node": True}, "driver": BLANK}
SQL_DOWN = BLANK | {"sql_problem": "Connection refused"}


def instances(state="running"):
    return [
        {"id": f"i-{name}", "name": name, "state": state, "private_ip_address": name, "tags": {"Component": component}}
        for name, component in COMPONENTS.items()
    ]


def on_aws(found, given="", state="running"):
    results = [one | {"item": {"id": f"i-{name}"}} for name, one in found.items()]
    return aws_teardown_losses(results, instances(state), given)


def on_own_machines(found, given="", state_dir="/nonexistent", unreachable=()):
    return own_teardown_losses({name: {"found": one} for name, one in found.items()}, unreachable, state_dir, given)


def with_tables(*tables):
    return HEALTHY | {"sql": HEALTHY["sql"] | {"foreign": tables}}


def names(plan):
    return [line.partition(": ")[0] for line in plan["lines"]]


def advised(plan):
    """The value of the option in the message, as a shell passes it."""
    (word,) = shlex.split(re.search(r"add -e (\S+)", plan["problem"])[1])
    return word.removeprefix("confirm_data_loss=")


either = pytest.mark.parametrize("plan", [on_aws, on_own_machines])


@either
@pytest.mark.parametrize("found", [HEALTHY, dict.fromkeys(HEALTHY, BLANK)], ids=["healthy", "not set up"])
def test_a_deployment_without_foreign_data_needs_no_confirmation(plan, found):
    assert plan(found) == {"lines": [], "problem": ""}


@either
def test_each_table_needs_its_name_or_that_of_its_database(plan):
    found = with_tables(["lab", "runs", "InnoDB table"], ["hopsfs", "mine", NDB_TABLE])
    assert names(plan(found)) == ["hopsfs.mine", "lab.runs"]
    for given in ("", None, True, "lambdafs", "*", "*.*", "lab.runs", "lab.run,hopsfs.mine", "[lab.runs", {"a": 1}):
        assert plan(found, given)["problem"], given
    for given in ("lab.runs,hopsfs.mine", "lab.*\r\nhopsfs.mine\r\n", ["lab.runs", "hopsfs.mine", "gone.since"]):
        assert plan(found, given)["problem"] == "", given


def test_the_advised_confirmation_works_for_any_names():
    chance = random.Random(8)  # noqa: S311 - picks names

    def name():
        return "".join(chance.choices("ab.,; '\"*%[-λ$\n{", k=chance.randint(1, 3)))

    for _ in range(200):
        database = name()
        tables = [[chance.choice((database, name())), name(), NDB_TABLE] for _ in range(chance.randint(1, 30))]
        found = with_tables(*tables)
        assert len(on_aws(found)["lines"]) == len({tuple(table) for table in tables})
        assert on_aws(found, advised(on_aws(found)))["problem"] == ""


def test_results_on_a_driver_need_a_confirmation_only_where_they_are_deleted(tmp_path):
    assert f'/{KEPT_RESULTS}"' in (ROOT / "roles/benchmark/vars/main.yml").read_text(encoding="utf-8")
    (tmp_path / "home/ubuntu" / KEPT_RESULTS / "benchmarks/reads").mkdir(parents=True)
    found = HEALTHY | {"driver": BLANK | inspect_host(Host(str, tmp_path))}
    (line,) = on_aws(found)["lines"]
    assert "benchmarks/reads" in line
    assert advised(on_aws(found)) == f"driver:{KEPT_RESULTS}"
    assert on_own_machines(found)["lines"] == []


@pytest.mark.parametrize(
    ("found", "state", "wanted"),
    [
        ({}, "stopped", ["ndb", "sql", "driver"]),
        ({}, "running", ["ndb", "sql", "driver"]),
        (HEALTHY | {"driver": {"problem": "timed out"}}, "running", ["driver"]),
        (HEALTHY | {"driver": {"failed": True, "msg": "Timed out"}}, "running", ["driver"]),
        (HEALTHY | {"sql": SQL_DOWN}, "running", ["ndb", "sql"]),
        (HEALTHY | {"sql": BLANK}, "running", ["ndb"]),
    ],
    ids=["stopped", "no inventory", "unreachable", "hanging", "SQL node down", "SQL node replaced"],
)
def test_what_could_not_be_inspected_can_be_deleted_by_name(found, state, wanted):
    assert advised(on_aws(found, state=state)).split(",") == wanted
    assert on_aws(found, wanted, state)["problem"] == ""


def test_instances_that_are_being_terminated_need_no_confirmation():
    assert on_aws({}, state="shutting-down")["problem"] == ""


def test_servers_that_a_teardown_has_stopped_need_no_second_confirmation(tmp_path):
    stopped = HEALTHY | {"sql": SQL_DOWN}
    assert names(on_own_machines(stopped, state_dir=tmp_path)) == ["ndb", "sql"]
    (tmp_path / HOSTS_FILE).write_text(Record("0123", is_being_removed=True).text, encoding="utf-8")
    assert on_own_machines(stopped, state_dir=tmp_path)["problem"] == ""
    stopped["sql"] = SQL_DOWN | {"foreign": [["lab", "runs", "table"]]}
    assert advised(on_own_machines(stopped, state_dir=tmp_path)) == "lab.runs"
    assert advised(on_own_machines({"sql": {"problem": "timed out"}}, state_dir=tmp_path)) == "sql"


def test_unreachable_data_nodes_are_confirmed_by_the_first_run_that_changes_a_host():
    assert advised(on_own_machines({"zk": BLANK}, unreachable=["data"])) == "ndb"
    assert on_own_machines({}, unreachable=["data"])["problem"] == ""


def test_only_hosts_that_are_running_instances_of_the_deployment_are_inspected():
    inventory = {
        "alias": {"id": "i-sql", "address": None},
        "data": {"id": None, "address": "data"},
        "driver": {"id": "i-other", "address": "driver"},
        "zk": {"id": "i-zk", "address": "zk"},
    }
    assert teardown_hosts(instances(), inventory) == {
        "others": [{"host": "alias", "id": "i-sql"}],
        "data_nodes": [{"host": "data", "id": "i-data"}],
    }
    assert teardown_hosts(instances("stopped"), inventory) == {"others": [], "data_nodes": []}
