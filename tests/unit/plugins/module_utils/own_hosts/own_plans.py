"""Plans for an inventory of three of the user's own machines, and a spare one."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.connections import SETTINGS as PORTS
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.obstacles import SETTINGS as PATHS
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.plan import Plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import Record
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.given_settings import setting_defaults

MARK = "lambdafs 1234"
GROUPS = {"zookeeper": ["a", "b", "c"], "ndb_mgmd": ["a"], "ndb_datanode": ["c", "b"], "driver_hopsfs": ["b"]}
SETTINGS = {name: setting_defaults()[name] for name in PORTS | PATHS}
ADDRESSES = {"a": "10.0.0.1", "b": "10.0.0.2", "c": "10.0.0.3", "d": "10.0.0.4"}


def inspected(name, **others):
    return {
        "system": "Debian",
        "is_debian": True,
        "has_systemd": True,
        "user": "alice",
        "group": "lab",
        "home": "/users/alice",
        "memory_mb": 16000,
        "addresses": [ADDRESSES[name]],
        "likely_addresses": [ADDRESSES[name]],
        "host_keys": [f"ssh-ed25519 {name}"],
        "networks": ["10.0.0.0/24"],
        "ssh_port": 22,
        "cpus": 16,
        "storage_mb": 10**6,
        "own_units": [],
        "firewall": "",
        "owner": "",
        "ports": [22],
        "occupied": [],
    } | others


def plan_of(groups=GROUPS, recorded=None, given=None, options=None, **found):
    names = {name for hosts in groups.values() for name in hosts}
    owner = f"lambdafs {recorded.id}" if recorded else ""
    usual = {name: inspected(name, owner=owner) for name in sorted(names & ADDRESSES.keys())}
    settings = {name: SETTINGS | (given or {}).get(name, {}) for name in names}
    found = {name: one for name, one in (usual | found).items() if one}
    return Plan("lambdafs", groups, recorded or Record("1234"), found, settings, **(options or {}))


def recorded_by(plan):
    """The record after a run with this plan."""
    assert [*plan.problems(), *plan.move_problems()] == []
    return Record(plan.recorded.id, plan.recorded_hosts)
