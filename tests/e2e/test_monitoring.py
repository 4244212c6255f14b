"""monitoring.yml, with Debian's Prometheus on a VM of the deployment: it has numbers for all, and says what is lost.

The tests of this module share one lab and build on each other, in the order in which they stand.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import urlencode
from urllib.request import urlopen

import pytest

from tests.e2e.database import MANAGER
from tests.e2e.lab_under_test import wait_for
from tests.e2e.site import CLUSTER, Site, running_site

pytestmark = [pytest.mark.e2e, pytest.mark.long]

MONITORING = "playbooks/monitoring.yml"
SUBNET = "10.28.0.0/16"
# With alerts for whatever is used at all
SETTINGS = (
    "lambdafs_zookeeper_count=1",
    "lambdafs_ndb_datanode_count=2",
    "lambdafs_driver_lambdafs_count=0",
    "lambdafs_driver_hopsfs_count=0",
    "lambdafs_eks=false",
    "lambdafs_namenode_deployments=1",
    "deployment_metrics_interval=5",
    "deployment_metrics_full_percent=0",
    "deployment_metrics_backup_hours=1",
)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """A deployment that is not watched yet."""
    folder = tmp_path_factory.mktemp("monitoring")
    # Before the lab, whose environment names it
    Site("monitoring", SUBNET, 0, folder).lab("ndb-archive")
    with running_site("monitoring", SUBNET, folder, *SETTINGS) as made:
        made.play("site.yml").succeeded()
        yield made


def ask(site: Site, about: str, **given: str) -> Any:
    """What Prometheus answers by its API."""
    url = f"http://{site.instance(MANAGER)[1]}:9090/api/v1/{about}?{urlencode(given)}"
    with urlopen(url, timeout=30) as answer:
        return json.load(answer)["data"]


def alerts(site: Site) -> set[str]:
    """Alerts that are given, or will be if nothing changes; file systems of a VM in the lab depend on the machine."""
    return {alert["labels"]["alertname"] for alert in ask(site, "alerts")["alerts"]} - {"DiskFull"}


def has(site: Site, query: str) -> bool:
    """Whether a query gives numbers."""
    return bool(ask(site, "query", query=query)["result"])


def test_every_server_answers_and_every_panel_has_numbers(site: Site) -> None:
    site.play(MONITORING, "--check").succeeded()
    site.play(MONITORING).succeeded()
    again = site.play(MONITORING).succeeded()
    assert set(again.changed.values()) == {0}
    site.play("tests/e2e/prometheus.yml").succeeded()
    wait_for(
        lambda: [target["health"] for target in ask(site, "targets")["activeTargets"]] == ["up"] * 6,
        "an answer of four VMs, ZooKeeper and the database",
    )
    dashboard = Path(site.environment["LAMBDAFS_LAB_STATE"], "cluster", CLUSTER, "monitoring", "dashboard.json")
    for panel in json.loads(dashboard.read_text(encoding="utf-8"))["panels"]:
        for target in panel["targets"]:
            wait_for(partial(has, site, target["expr"]), panel["title"])
    wait_for(lambda: alerts(site) == {"DataMemoryFull", "RedoLogFull", "BackupTooOld"}, "what is full and too old")


def test_alerts_say_what_is_lost_until_it_is_back(site: Site) -> None:
    before = alerts(site)
    first, second = (site.instance(name) for name in ("ndb-datanode-type1-0", "ndb-datanode-type2-1"))
    site.ssh(first, "sudo systemctl stop ndb-datanode prometheus-node-exporter")
    wait_for(lambda: alerts(site) == before | {"NodeGroupWithOneNode", "NotAnswering"}, "one data node is left")
    site.ssh(second, "sudo systemctl stop ndb-datanode")
    # Numbers of nodes that are gone do not stay
    wait_for(lambda: alerts(site) == {"BackupTooOld", "DatabaseNotAnswering", "NotAnswering"}, "no data node is left")
    for vm in (first, second):
        site.ssh(vm, "sudo systemctl start --no-block ndb-datanode prometheus-node-exporter")
    wait_for(lambda: alerts(site) == before, "all are back")
