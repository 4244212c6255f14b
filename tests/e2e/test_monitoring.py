"""monitoring.yml, with Debian's Prometheus on a VM of the deployment: it scrapes every server and alerts on failures.

The tests of this module share one lab, build on each other, and run in file order.
"""

from __future__ import annotations

import json
from dataclasses import replace
from functools import partial
from typing import Any
from urllib.parse import urlencode
from urllib.request import urlopen

import pytest

from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.site import QUICK_CHECKPOINTS, Site
from tests.e2e.services.backups import SMALLEST
from tests.e2e.services.database import MANAGER

pytestmark = pytest.mark.e2e

MONITORING = "playbooks/monitoring.yml"
# Thresholds so low that any usage raises an alert
SETTINGS = (
    "deployment_metrics_interval=5",
    "deployment_metrics_full_percent=0",
    "deployment_metrics_backup_hours=1",
)


@pytest.fixture(scope="module")
def site(deployed) -> Site:
    """A deployment that is not monitored yet."""
    site = deployed(*SMALLEST, QUICK_CHECKPOINTS)
    return replace(site, settings=(*site.settings, *SETTINGS))


def query_api(site: Site, endpoint: str, **given: str) -> Any:
    """Query Prometheus's HTTP API."""
    url = f"http://{site.instance(MANAGER)[1]}:9090/api/v1/{endpoint}?{urlencode(given)}"
    with urlopen(url, timeout=30) as answer:
        return json.load(answer)["data"]


def alerts(site: Site) -> set[str]:
    """Firing and pending alerts, except those for file systems, which in the lab depend on the machine."""
    return {alert["labels"]["alertname"] for alert in query_api(site, "alerts")["alerts"]} - {"DiskFull"}


def has_data(site: Site, query: str) -> bool:
    """Whether a query returns data."""
    return bool(query_api(site, "query", query=query)["result"])


def test_every_target_is_up_and_every_panel_has_data(site: Site) -> None:
    site.play(MONITORING, "--check").succeeded()
    site.shell("ansible-playbook playbooks/monitoring.yml").succeeded()
    site.play(MONITORING).unchanged()
    site.play("tests/e2e/playbooks/prometheus.yml").succeeded()
    wait_for(
        lambda: [target["health"] for target in query_api(site, "targets")["activeTargets"]] == ["up"] * 6,
        "an answer of four VMs, ZooKeeper and the database",
    )
    dashboard = site.state.joinpath("monitoring", "dashboard.json")
    for panel in json.loads(dashboard.read_text(encoding="utf-8"))["panels"]:
        for target in panel["targets"]:
            wait_for(partial(has_data, site, target["expr"]), panel["title"])
    wait_for(lambda: alerts(site) == {"DataMemoryFull", "RedoLogFull", "BackupTooOld"}, "what is full and too old")


def test_alerts_report_a_failure_until_it_is_resolved(site: Site) -> None:
    before = alerts(site)
    first, second = (site.instance(name) for name in ("ndb-datanode-type1-0", "ndb-datanode-type2-1"))
    site.ssh(first, "sudo systemctl stop ndb-datanode prometheus-node-exporter")
    wait_for(lambda: alerts(site) == before | {"NodeGroupWithOneNode", "NotAnswering"}, "one data node is left")
    site.ssh(second, "sudo systemctl stop ndb-datanode")
    # Metrics of lost nodes must not persist
    wait_for(lambda: alerts(site) == {"BackupTooOld", "DatabaseNotAnswering", "NotAnswering"}, "no data node is left")
    for vm in (first, second):
        site.ssh(vm, "sudo systemctl start --no-block ndb-datanode prometheus-node-exporter")
    wait_for(lambda: alerts(site) == before, "all are back")
