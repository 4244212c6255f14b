# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The TCP connections between the user's own machines that a firewall must admit."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ..common.advice import abridged
from ..common.tiers import HOPSFS_PORT, NDB_GROUPS
from .plan import Plan


class _Service(NamedTuple):
    """A port, or the setting that names it, with the tier that listens on it and the tiers that connect."""

    port: str | int
    tier: str
    users: tuple[str, ...]


_FILE_SYSTEMS = ("driver_lambdafs", "driver_hopsfs", "namenode_hopsfs")
_SSH = "ssh_port"
_BENCHMARK = "benchmark_port"
_SERVICES = (
    _Service("zookeeper_client_port", "zookeeper", ("zookeeper", "driver_lambdafs", "client_lambdafs")),
    _Service("zookeeper_quorum_port", "zookeeper", ("zookeeper",)),
    _Service("zookeeper_election_port", "zookeeper", ("zookeeper",)),
    _Service("ndb_common_mgmd_port", "ndb_mgmd", ("ndb_mgmd", "ndb_datanode", "ndb_sql", *_FILE_SYSTEMS)),
    _Service("ndb_mgmd_datanode_port", "ndb_datanode", ("ndb_datanode", "ndb_sql", *_FILE_SYSTEMS)),
    _Service("ndb_sql_port", "ndb_sql", _FILE_SYSTEMS),
    _Service(HOPSFS_PORT, "namenode_hopsfs", ("driver_hopsfs", "client_hopsfs")),
    *(_Service(_SSH, f"client_{system}", (f"driver_{system}",)) for system in ("lambdafs", "hopsfs")),
    *(_Service(_BENCHMARK, f"driver_{system}", (f"client_{system}",)) for system in ("lambdafs", "hopsfs")),
)
SETTINGS = frozenset(str(one.port) for one in _SERVICES if one.port not in (HOPSFS_PORT, _SSH))
"""The settings that the functions here read."""
# Every host of these tiers configures its peers from its own value
_UNIFORM = {
    **{f"zookeeper_{name}_port": ("zookeeper",) for name in ("client", "quorum", "election")},
    "ndb_common_mgmd_port": NDB_GROUPS,
    "ndb_sql_port": ("ndb_sql",),
}
_SHOWN_HOSTS = 4


def port_problems(plan: Plan) -> Iterator[str]:
    """A message for each port that differs between hosts that must agree on it."""
    for name, tiers in _UNIFORM.items():
        hosts = [host for host, own in plan.running_tiers.items() if set(tiers) & set(own)]
        values = {str(plan.settings[host][name]).strip(): host for host in reversed(hosts)}
        if len(values) > 1:
            found = " and ".join(f"{value} for {host}" for value, host in sorted(values.items()))
            yield f"{name} is {found}, expected one value: set it once, in the variables of the group all"


def connection_tests(plan: Plan) -> dict[str, dict[str, Any]]:
    """For each reached host, the ports to `listen` on and the `targets` to connect to; empty if no tier is new."""
    tests: dict[str, dict[str, Any]] = {name: {"listen": [], "targets": []} for name in plan.reached}
    new = {name: plan.new_tiers(name) for name in tests}
    for service in _SERVICES:
        for server in (name for name in tests if service.tier in plan.running_tiers[name]):
            host = plan.hosts[server]
            text = str({**plan.settings[server], _SSH: host.ssh_port}.get(str(service.port), service.port)).strip()
            if not text.isdecimal():  # preflight reports that
                continue
            port, is_new = int(text), service.tier in new[server]
            # A server of the deployment may be restarting, and must then find its port free
            listens = is_new and port not in plan.reached[server]["ports"]
            for user in tests:
                tiers = plan.running_tiers[user] if is_new else new[user]
                if user != server and set(service.users) & set(tiers):
                    tests[user]["targets"].append({"host": server, "address": host.address, "port": port})
                    if listens and port not in tests[server]["listen"]:
                        tests[server]["listen"].append(port)
    return tests if any(test["targets"] for test in tests.values()) else {}


def firewall_problems(results: Mapping[str, Mapping[str, Any]]) -> list[str]:
    """A message for each host that others cannot connect to.

    Args:
        results: for each host, what _own_host_ports returned as `listening`, `connected` and `closed`.
    """
    if untested := [
        f"Could not test the ports of {name} ({step['problem']}), expected SSH access with Python: correct that"
        for name, result in results.items()
        for step in result.values()
        if "problem" in step
    ]:
        return list(dict.fromkeys(untested))
    blocked: dict[tuple[str, str], list[tuple[int, str]]] = {}
    expired = set()
    for user, result in results.items():
        for failure in result["connected"]["failures"]:
            server = results[failure["host"]]
            # Where nothing listens, a refusal may be the host's own answer
            if not failure["is_refused"] or failure["port"] in server["closed"]["ports"]:
                blocked.setdefault((failure["host"], failure["address"]), []).append((failure["port"], user))
            elif failure["port"] in server["listening"]["ports"]:
                expired.add(failure["host"])
    problems = [
        f"{abridged(sorted({user for _port, user in paths}), _SHOWN_HOSTS)} cannot connect to {host} at {address} "
        f"on the TCP ports {', '.join(map(str, sorted({port for port, _user in paths})))}; expected the hosts to reach "
        "each other over IPv4: admit these ports in the firewall, or select another network with "
        "lambdafs_subnet. docs/own_machines.md lists all ports"
        for (host, address), paths in sorted(blocked.items())
    ]
    if expired:
        problems.append(
            f"Could not test the ports of {abridged(sorted(expired), _SHOWN_HOSTS)}, because the test's listener ended "
            "too early; expected all hosts to connect within two minutes: run site.yml again, with a higher --forks "
            "if there are many hosts"
        )
    return problems
