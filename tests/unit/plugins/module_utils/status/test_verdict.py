from __future__ import annotations

import html
import re
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.html import status_html
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.page import status_page
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.verdict import (
    Verdict,
    status_with_problems,
    verdict,
)

from tests.unit.plugins.module_utils.status.cases import (
    NDB_NODES,
    NDB_VMS,
    SCHEMA,
    answer,
    openwhisk,
    report,
    running,
    scaling_group,
    server,
    vm,
)

ENSEMBLE = running()["zookeeper"]
NAMESPACE = {"database": "d", "systems": ["λFS"], "formatted": False, "inodes": 0, "unfinished": ""}


def judged(found: dict[str, Any]) -> Verdict:
    return verdict(status_with_problems(found))


def database(**schema: Any) -> dict[str, Any]:
    answers = [{"name": "mgm-0", "problem": "", "nodes": NDB_NODES, "schema": SCHEMA | schema}]
    return dict(report({"instances": NDB_VMS}, [], answers)["ndb"])


def starting(*ids: int) -> dict[str, Any]:
    nodes = [node | {"state": "starting"} if node["id"] in ids else node for node in NDB_NODES]
    return dict(report({"instances": NDB_VMS}, [], [{"name": "m", "problem": "", "nodes": nodes, "schema": {}}])["ndb"])


def platform(**changes: Any) -> dict[str, Any]:
    return dict(report({}, [], openwhisk=openwhisk(**changes))["openwhisk"])


def test_a_healthy_deployment_responds() -> None:
    found = judged(running())
    assert (found.level, found.sentence, found.problems) == ("good", "lambdafs is available", [])


def test_an_empty_deployment_has_no_faults() -> None:
    found = judged(report({}, []))
    assert (found.level, found.sentence) == ("off", "lambdafs is not deployed")


def test_stopped_vms_are_the_only_reason() -> None:
    found = judged(report({"instances": [vm("ZooKeeperVM", 0, "stopped"), vm("NDB_MGM_VM", 0, "stopping")]}, []))
    assert (found.level, found.sentence) == ("off", "lambdafs is unavailable: its VMs are stopped")
    assert found.problems == []


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"zookeeper": ENSEMBLE | {"servers": []}}, "it has no ZooKeeper server"),
        ({"zookeeper": ENSEMBLE | {"asked": False}}, "no ZooKeeper server could be queried"),
        ({"zookeeper": ENSEMBLE | {"quorum": False}}, "ZooKeeper has no quorum"),
        ({"ndb": database() | {"nodes": []}}, "it has no NDB"),
        ({"ndb": database() | {"asked": False}}, "no NDB server could be queried"),
        ({"ndb": starting(3, 4)}, "no NDB data node is started"),
        ({"ndb": database(file_systems=[NAMESPACE])}, "no file system is formatted"),
        ({"openwhisk": platform(deployments=[])}, "no NameNode is registered with OpenWhisk"),
        ({"openwhisk": platform(deployments=[], release={})}, "it has no OpenWhisk"),
        ({"openwhisk": platform(deployments=[], release={}, problem="no access")}, "OpenWhisk could not be queried"),
        (
            {"zookeeper": ENSEMBLE | {"quorum": False}, "ndb": starting(3, 4)},
            "ZooKeeper has no quorum and no NDB data node is started",
        ),
    ],
)
def test_an_unresponsive_service_reports_why(changes: dict[str, Any], reason: str) -> None:
    found = judged(running(**changes))
    assert (found.level, found.sentence) == ("bad", f"lambdafs is unavailable: {reason}")


def test_a_deployment_without_eks_needs_no_namenodes() -> None:
    assert judged(running(openwhisk=platform(wanted=0, deployments=[], release={}))).level == "good"


@pytest.mark.parametrize(
    ("changes", "problem"),
    [
        ({"ndb": starting(4)}, "NDB: data-1 starting"),
        ({"ndb": database(problems=["t is missing"])}, "schema of vanilla_hopsfs: t is missing"),
        (
            {"ndb": database(file_systems=[NAMESPACE, NAMESPACE | {"systems": ["HopsFS"], "formatted": True}])},
            "λFS in d: not formatted",
        ),
        (
            {"openwhisk": platform(wanted=3)},
            "OpenWhisk: 2 NameNode deployments registered, expected 3: 2 with 20000 MB and concurrency 4",
        ),
        (
            {"scaling_groups": report({"auto_scaling_groups": [scaling_group(3, "2", "2")]}, [])["scaling_groups"]},
            "lambda_fs_clients_ags: 2 of 3 VMs in service",
        ),
        (
            {"scaling_groups": report({"auto_scaling_groups": [scaling_group(2, "1", "2")]}, [])["scaling_groups"]},
            "lambda_fs_clients_ags: 1 VM from an older launch template",
        ),
    ],
)
def test_a_responding_but_unhealthy_service_is_reported(changes: dict[str, Any], problem: str) -> None:
    found = judged(running(**changes))
    assert (found.level, found.sentence) == ("fair", "lambdafs is available, but degraded")
    assert found.problems == [problem]


def test_servers_with_the_same_problem_share_a_line() -> None:
    servers = [server("vm-0", "leader"), *(server(f"vm-{index}", "electing") for index in range(1, 9))]
    answers = [answer("vm-0", servers=servers, leader="vm-0", quorum=True, wanted=5, missing=["/namenode0/INV"])]
    ensemble = report({"instances": [vm("ZooKeeperVM", index) for index in range(9)]}, answers)["zookeeper"]
    assert judged(running(zookeeper=ensemble)).problems == [
        "ZooKeeper: vm-1, vm-2, vm-3, vm-4, vm-5 and 3 more electing",
        "4 znodes below 20 roots, expected 5; missing: /namenode0/INV",
    ]


def test_eks_health_issues_are_reported() -> None:
    group = {
        "cluster_name": "eks",
        "nodegroup_name": "core-nodes",
        "state": "DEGRADED",
        "version": "1.35",
        "scaling_config": {"min_size": 0, "desired_size": 3, "max_size": 6},
        "health": {"issues": [{"message": "no room"}]},
    }
    cluster = {"name": "eks", "state": "ACTIVE", "version": "1.35"}
    eks = report({"eks_clusters": [cluster], "eks_nodegroups": [group]}, [])["eks"]
    assert judged(running(eks=eks)).problems == ["EKS: core-nodes DEGRADED, no room"]


@pytest.mark.parametrize(("operation", "level"), [("restore", "bad"), ("upgrade", "fair")])
def test_an_unfinished_operation_is_shown_with_its_command(operation: str, level: str) -> None:
    entry = {"operation": operation, "state": "half done", "advice": "Run:", "command": "ansible-playbook a.yml"}
    found = running() | {"unfinished": [entry]}
    assert judged(found).level == level
    assert "    ansible-playbook a.yml" in status_page(found).splitlines()
    assert "ansible-playbook a.yml" in status_html(found)


@pytest.mark.parametrize(
    ("used_mib", "used_slots", "level", "summary", "setting"),
    [
        (60, 6, "good", "all healthy", None),
        (61, 0, "fair", "low on DataMemory", "ndb_mgmd_data_memory"),
        (76, 0, "bad", "out of DataMemory", "ndb_mgmd_data_memory"),
        (0, 7, "fair", "low on API slots", "ndb_mgmd_reserved_datanodes"),
        (0, 9, "bad", "out of API slots", "ndb_mgmd_reserved_datanodes"),
    ],
)
def test_a_capacity_of_ndb_is_reported_before_and_when_it_runs_out(used_mib, used_slots, level, summary, setting):
    sizes = {"data_memory_bytes": 80 << 20, "data_memory_usable_bytes": 76 << 20}
    used = {3: 0, 4: used_mib << 20}
    nodes = [
        *(node | sizes | {"data_memory_used_bytes": used[node["id"]]} for node in NDB_NODES if node["id"] in used),
        *(node for node in NDB_NODES if node["id"] in (1, 145)),
        *({"id": 146 + slot, "kind": "api", "connected": slot < used_slots} for slot in range(9)),
    ]
    ndb = report({"instances": NDB_VMS}, [], [{"name": "m", "problem": "", "nodes": nodes, "schema": {}}])["ndb"]
    found = running() | {"ndb": ndb}
    assert judged(found).level == level
    assert [setting in problem for problem in judged(found).problems] == [True] * bool(setting)
    assert f"1 SQL node; {summary}\n" in status_page(found)


@pytest.mark.parametrize("is_deployed", [True, False])
def test_text_json_and_html_report_the_same_problems(is_deployed: bool) -> None:
    drift = "a has no active firewall"
    found = status_with_problems(running(ndb=starting(4), deployed=is_deployed), [drift])
    in_text = status_page(found).partition("\nProblems\n")[2].partition("\n\n")[0]
    in_html = status_html(found).partition('<ul class="problems">')[2].partition("</ul>")[0]
    assert found["problems"] == ([drift, "NDB: data-1 starting"] if is_deployed else [])
    assert [line.strip() for line in in_text.splitlines()] == found["problems"]
    assert [*map(html.unescape, re.findall("<li>(.*)</li>", in_html))] == found["problems"]


def test_an_invokers_token_is_a_problem():
    platform = report({}, [], [], openwhisk() | {"token_problem": "a token expired"})["openwhisk"]
    assert "OpenWhisk: a token expired" in status_page(status_with_problems(running(openwhisk=platform)))
