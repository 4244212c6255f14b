"""Helpers for scaling tests: a site's VMs, and how their peers see them."""

from __future__ import annotations

import socket
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from tests.e2e.harness.polling import polling
from tests.e2e.harness.site import CLUSTER, Site
from tests.e2e.services.drivers import BENCHMARK, DRIVER

CLIENTS = "LambdaFSClientVM"
HOPSFS_CLIENTS = "HopsFSClientVM"
NAMENODES = "HopsFSNameNodeVM"
NAMENODE_PORT = 8020


def vms_in_state(site: Site, state: str, **tags: str) -> list[dict[str, Any]]:
    """The account's VMs in this state that have these tags; EKS nodes are not among them."""
    filters = [{"Name": f"tag:{name}", "Values": [value]} for name, value in tags.items()]
    filters.append({"Name": "instance-state-name", "Values": [state]})
    found = site.client("ec2").describe_instances(Filters=filters)["Reservations"]
    instances = [one for reservation in found for one in reservation["Instances"]]
    return [one for one in instances if "eks:nodegroup-name" not in {tag["Key"] for tag in one["Tags"]}]


def running(site: Site, **tags: str) -> list[dict[str, Any]]:
    """The running VMs of the deployment that have these tags."""
    return vms_in_state(site, "running", **{"Cluster": CLUSTER, **tags})


def identities(instances: list[dict[str, Any]]) -> set[str]:
    return {one["InstanceId"] for one in instances}


def group_sizes(site: Site) -> list[int]:
    """How many clients of λFS, clients of HopsFS and NameNodes of HopsFS are running."""
    return [len(running(site, Component=component)) for component in (CLIENTS, HOPSFS_CLIENTS, NAMENODES)]


def client_addresses(site: Site) -> list[str]:
    """The addresses of the running clients of λFS."""
    return [one["PrivateIpAddress"] for one in running(site, Component=CLIENTS)]


def followers(site: Site) -> str:
    """The followers in the benchmark utility's configuration."""
    return site.ssh(site.instance(DRIVER), f"cat {BENCHMARK}/config.yaml")


def started(site: Site, namenode: dict[str, Any]) -> str:
    """When systemd started HopsFS's NameNode on a VM, by that VM's clock."""
    address = (namenode["InstanceId"], namenode["PrivateIpAddress"])
    return site.ssh(address, "systemctl show --property ActiveEnterTimestampMonotonic --value hopsfs-namenode").strip()


def answers(address: str, port: int) -> bool:
    """Whether something accepts a connection."""
    try:
        with socket.create_connection((address, port), timeout=2):
            return True
    except OSError:
        return False


@contextmanager
def answering(addresses: Sequence[str], port: int) -> Iterator[list[int]]:
    """Count the responding servers several times a second while the block runs."""
    seen: list[int] = []
    with polling(lambda: seen.append(sum(answers(address, port) for address in addresses)), 0.1):
        yield seen
