"""Helpers that run commands on the driver VMs."""

from __future__ import annotations

import shlex
from xml.etree import ElementTree

from tests.e2e.harness.site import Site

DRIVER = "lambda-fs-client-driver-0"
HOPSFS_DRIVER = "hops-fs-client-driver-0"
HADOOP_CONF = "/home/ubuntu/repos/hops/hadoop-dist/target/hadoop-3.2.0.3-SNAPSHOT/etc/hadoop"
BENCHMARK = "/home/ubuntu/repos/LambdaFS-BenchmarkingUtility"


def on_driver(site: Site, command: str, driver: str = DRIVER) -> str:
    """What a command prints in a login shell."""
    return site.ssh(site.instance(driver), f"bash -lc {shlex.quote(command)}")


def formats(site: Site, *drivers: str) -> int:
    """How often a file system was formatted from these drivers."""
    command = "sudo find /var/log -path '/var/log/lambdafs/format-*'"
    return sum(len(site.ssh(site.instance(driver), command).split()) for driver in drivers)


def hadoop_properties(xml: str) -> dict[str, str]:
    return {entry.findtext("name"): entry.findtext("value") for entry in ElementTree.fromstring(xml)}  # noqa: S314


def driver_properties(site: Site, driver: str = DRIVER) -> dict[str, str]:
    """The content of a driver's hdfs-site.xml."""
    return hadoop_properties(on_driver(site, "cat $HADOOP_CONF_DIR/hdfs-site.xml", driver))
