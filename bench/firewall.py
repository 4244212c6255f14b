"""Times the firewall's plan for own machines and Kubernetes nodes with scattered addresses, in CPU seconds.

Usage: PYTHONPATH=collections python -m bench.firewall [HOSTS]   (500 with 200 nodes, and a tenth of that)
"""

from __future__ import annotations

import random
import sys
import tempfile
from ipaddress import IPv4Network
from pathlib import Path
from time import process_time
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.cluster_nodes import namenode_nodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.firewall_host import FirewallHost
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.firewall_plan import (
    firewall_plan,
    node_sources,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.firewall_table import TABLE_FILE, Table
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.plan import Plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import Record
from rich.console import Console
from rich.table import Table as PrintedTable

from tests.unit.plugins.module_utils.own_hosts.own_plans import MARK, SETTINGS, inspected

_LIMIT_SECONDS = 2
_HOSTS, _PODS = IPv4Network("10.0.0.0/9"), IPv4Network("10.128.0.0/9")


def _node(address: str, pods: IPv4Network) -> dict[str, Any]:
    addresses = [{"type": "InternalIP", "address": address}]
    return {"metadata": {}, "spec": {"podCIDRs": [str(pods)]}, "status": {"addresses": addresses}}


def _found(address: str) -> dict[str, Any]:
    """The inspection of a host that also has Docker's bridge."""
    networks = [str(IPv4Network(f"{address}/24", strict=False)), "172.17.0.0/16"]
    found: dict[str, Any] = inspected("a", likely_addresses=[address], networks=networks, host_keys=[address])
    return found | {"addresses": [address, "172.17.0.1"]}


def _measure(host_count: int, node_count: int) -> tuple[float, float]:
    """The seconds of the plan on the control node, and of one host's check, in a run that adds the last host."""
    rng = random.Random(0)  # noqa: S311
    scattered = [str(_HOSTS[index]) for index in rng.sample(range(_HOSTS.num_addresses), host_count + node_count)]
    addresses = {f"host{index}": address for index, address in enumerate(scattered[:host_count])}
    blocks = rng.sample(list(_PODS.subnets(new_prefix=24)), node_count)
    nodes = list(map(_node, scattered[host_count:], blocks, strict=True))
    *earlier, new = addresses
    loaded = Table({"hosts": [addresses[name] for name in earlier], "kubernetes": node_sources(nodes)}).text
    of_deployed = {"owner": MARK, "firewall": Table.parse(loaded).trusted}

    def plan_of(names: list[str], record: Record) -> Plan:
        groups = {"zookeeper": names[:3], "ndb_mgmd": names[:1], "ndb_datanode": names[1:3]}
        groups |= {"driver_lambdafs": names[:1], "client_lambdafs": names[3:]}
        found = {name: _found(addresses[name]) | (of_deployed if name in record.hosts else {}) for name in names}
        return Plan("lambdafs", groups, record, found, dict.fromkeys(names, SETTINGS))

    plan = plan_of([*earlier, new], Record("1234", plan_of(earlier, Record("1234")).recorded_hosts))
    began = process_time()
    planned = firewall_plan(plan)
    given = Table({"hosts": planned["hosts"], "kubernetes": node_sources(namenode_nodes(nodes, ""))})
    plan_seconds = process_time() - began
    with tempfile.TemporaryDirectory() as root:
        (file := Path(root, TABLE_FILE[1:])).parent.mkdir(parents=True)
        file.write_text(loaded, encoding="utf-8")
        host = FirewallHost(earlier[0], Path(root))
        (Path(root) / "proc").mkdir()
        began = process_time()
        text, drift = host.wanted(given, [], []).text, [*host.drift(given, True)]
        host_seconds = process_time() - began
    if planned["guests"] != [addresses[new]] or not all(addresses[new] in one for one in (text, drift[0])):
        sys.exit(f"the guests are {planned['guests']} and the drift is {drift}, expected {addresses[new]} in both")
    return plan_seconds, host_seconds


def main(hosts: int) -> None:
    """Print the table, and fail if the plan is too slow."""
    table = PrintedTable("hosts", "nodes", "plan, seconds", "check on each host, seconds")
    for count in (hosts // 10, hosts):
        seconds = _measure(count, count * 2 // 5)
        table.add_row(str(count), str(count * 2 // 5), *(f"{one:.3f}" for one in seconds))
    Console().print(table)
    if seconds[0] >= _LIMIT_SECONDS:
        sys.exit(f"the plan took {seconds[0]:.1f} s, expected less than {_LIMIT_SECONDS} s")


if __name__ == "__main__":
    main(int(sys.argv[1]) if sys.argv[1:] else 500)
