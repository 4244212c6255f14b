"""A run with another login than the deployment's."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.logins import login_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import HOSTS_FILE, Record, read_record

from tests.unit.plugins.module_utils.own_hosts.own_plans import GROUPS, MARK, inspected, plan_of, recorded_by


def as_user(user, recorded, hosts="abc"):
    return plan_of(recorded=recorded, **{name: inspected(name, owner=MARK, user=user) for name in hosts})


@pytest.fixture
def deployed():
    return recorded_by(plan_of())


@pytest.mark.parametrize(("playbook", "confirmed"), [("site", ""), ("site", "alice"), ("renew", "bob")])
def test_another_login_is_rejected_where_hadoop_runs(deployed, playbook, confirmed):
    (problem,) = login_problems(as_user("bob", deployed), playbook, confirmed)
    assert [text for text in ("alice@b", "ansible_user", "confirm_new_login=bob") if text not in problem] == []


@pytest.mark.parametrize(
    ("playbook", "confirmed", "hosts"),
    [("site", " bob", "abc"), ("site", "", "ac"), ("backup", "", "abc"), ("teardown", "", "abc")],
)
def test_a_run_that_takes_no_access_away_or_is_confirmed_passes(deployed, playbook, confirmed, hosts):
    assert list(login_problems(as_user("bob", deployed, hosts), playbook, confirmed)) == []


def test_a_driver_and_its_clients_need_one_login_except_for_a_backup_or_teardown():
    plan = plan_of(groups=GROUPS | {"client_hopsfs": ["c"]}, c=inspected("c", user="bob"))
    (problem,) = login_problems(plan, "site", "")
    assert "alice@b, bob@c" in problem
    assert [*plan.problems(), *login_problems(plan, "backup", ""), *login_problems(plan, "teardown", "")] == []


def test_a_reinstalled_host_may_have_another_login(deployed):
    assert list(login_problems(plan_of(recorded=deployed, b=inspected("b", user="bob")), "site", "")) == []


def test_the_record_keeps_every_former_login(deployed, tmp_path):
    assert "former_users" not in deployed.text
    for user in ("bob", "carol", "carol", "alice"):
        (tmp_path / HOSTS_FILE).write_text(
            Record("1234", as_user(user, deployed).recorded_hosts).text, encoding="utf-8"
        )
        deployed = read_record(tmp_path)
    assert (deployed.hosts["b"].user, deployed.hosts["b"].former_users) == ("alice", ["bob", "carol"])
