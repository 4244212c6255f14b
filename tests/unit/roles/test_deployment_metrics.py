"""Prometheus' scrape targets. Alerts and the dashboard use only metrics that are scraped."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
import yaml

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

ROLE = "deployment_metrics"
HOSTS = {
    "zk-0": {"private_ip_address": "10.0.0.1", "lambdafs_index": "0"},
    "mgmd-0": {"private_ip_address": "10.0.0.2", "lambdafs_index": "0"},
    "data-0": {"private_ip_address": "10.0.0.3", "lambdafs_index": "0"},
}
GROUPS = {"all": [*HOSTS], "zookeeper": ["zk-0"], "ndb_mgmd": ["mgmd-0"], "ndb_datanode": ["data-0"]}


def rendered(name: str, **given: Any) -> dict[str, Any]:
    roles = Roles("settings", ROLE, **{"hostvars": HOSTS, "groups": GROUPS} | given)
    found: dict[str, Any] = yaml.safe_load(roles.render(ROLE, f"{name}.j2"))
    return found


def alerts(**given: Any) -> dict[str, str]:
    (group,) = rendered("alerts.yml", **given)["groups"]
    return {rule["alert"]: rule["expr"] for rule in group["rules"]}


def test_every_server_is_scraped() -> None:
    jobs = {job["job_name"]: job["static_configs"] for job in rendered("prometheus.yml")["scrape_configs"]}
    assert {name: [entry["targets"] for entry in entries] for name, entries in jobs.items()} == {
        "vms": [["10.0.0.1:9100"], ["10.0.0.2:9100"], ["10.0.0.3:9100"]],
        "zookeeper": [["10.0.0.1:7000"]],
        "ndb": [["10.0.0.2:9237"]],
    }
    assert jobs["ndb"][0]["labels"] == {"host": "mgmd-0", "cluster": "lambdafs"}


def test_a_deployment_without_a_database_has_no_job_for_it() -> None:
    config = rendered("prometheus.yml", groups=GROUPS | {"left_out": ["mgmd-0"], "without_sql_node": ["mgmd-0"]})
    assert [job["job_name"] for job in config["scrape_configs"]] == ["vms", "zookeeper"]


def test_alerts_and_dashboard_use_metrics_that_the_sql_exporter_queries() -> None:
    (job,) = rendered("sql-exporter.yml")["jobs"]
    asked = {f"sql_{query['name']}": {*query.get("labels", []), *query["values"]} for query in job["queries"]}
    panels = json.loads((ROOT / "roles" / ROLE / "files/dashboard.json").read_text(encoding="utf-8"))["panels"]
    expressions = [*alerts(deployment_metrics_backup_hours=24).values(), *(one["targets"][0]["expr"] for one in panels)]
    used = {name for expression in expressions for name in re.findall(r"sql_\w+", expression)}
    assert used == asked.keys() - {"sql_ndb_node_uptime_seconds"}
    for expression in expressions:
        for name, value in re.findall(r'(sql_\w+)\{col="(\w+)"', expression):
            assert value in asked[name]


@pytest.mark.parametrize(
    ("given", "absent"),
    [
        ({}, "BackupTooOld"),
        ({"lambdafs_ndb_replicas": 1}, "NodeGroupWithOneNode"),
    ],
)
def test_alerts_that_cannot_apply_are_omitted(given: dict[str, Any], absent: str) -> None:
    assert absent not in alerts(**given)
    assert absent in alerts(deployment_metrics_backup_hours=24, lambdafs_ndb_replicas=2)
