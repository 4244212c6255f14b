# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rebuilds a lost state directory, on the control node, from what the user's own machines know."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.advice import abridged
from ..ndb.nodes import DATANODE, FIRST_ID, MGMD, SQL
from ..own_hosts.inventory import HADOOP_GROUPS
from ..own_hosts.network import select_address
from ..own_hosts.record import HOSTS_FILE, Host, Record, assign_indexes, read_record
from ..settings.omissions import DATABASES
from ..state.databases import database_tags

Found = Mapping[str, Mapping[str, Any]]

_SHOWN = 4
_WITHOUT = {
    "ndb_password": "the NDB password: run site.yml with -e confirm_new_password={cluster} before backup.yml",
    "ssh_key": "the drivers' SSH key: site.yml generates another, and no teardown revokes the lost one",
    "api_key": "OpenWhisk's key: if there is a release, no playbook uses or removes it, so uninstall it with Helm",
}


def own_recovery_plan(
    hosts: Found, groups: Mapping[str, Sequence[str]], state_dir: str, settings: Mapping[str, Any]
) -> dict[str, Any]:
    """Plan the recovery.

    Args:
        hosts: for each host of the inventory, the result of _own_host_info in the key `found`, and that of
            _own_recovery_info in `read`.
        groups: the inventory's groups.
        state_dir: the path of the state directory.
        settings: the deployment's `cluster` name, the `confirmation`, ZooKeeper's `first_server_id`, and whether it
            `generates` each secret, as opposed to a setting that supplies it or a tier that is not deployed.

    Returns:
        `problems` that reject the run; the `files` for _vm_files, with secrets; and a `report` for the user.
    """
    directory, found = Path(state_dir), {name: one["found"] or {} for name, one in hosts.items()}
    if problem := next(_problems(found, directory, settings), ""):
        return {"problems": [problem], "files": [], "report": []}
    found = {name: one for name, one in found.items() if one["owner"]}
    read = {name: hosts[name]["read"] for name in found}
    _cluster, *generation, identifier = next(iter(found.values()))["owner"].split()
    record = Record(
        identifier, _hosts(found, read, groups, settings["first_server_id"]), generation="".join(generation)
    )
    wanted = [name for name in _WITHOUT if settings["generates"][name]]
    secrets = {name: value for name in wanted if (value := _agreed(read, name))}
    contents = {**dict(_secret_files(secrets, _agreed(read, "ssh_public_key"))), HOSTS_FILE: record.text}
    contents = _records(read, groups) | contents
    missing = {directory / name: text for name, text in contents.items() if not (directory / name).exists()}
    parents = sorted({path.parent for path in missing if not path.parent.exists()})
    return {
        "problems": [],
        "files": [
            *({"path": str(path), "state": "directory", "mode": "0700"} for path in parents),
            *({"path": str(path), "content": text, "mode": "0600", "secret": True} for path, text in missing.items()),
        ],
        "report": [
            f"{directory} has {', '.join(contents)} of the deployment on {abridged(sorted(record.hosts), _SHOWN)}",
            *(
                f"The hosts lack or disagree on {_WITHOUT[name].format(cluster=settings['cluster'])}"
                for name in wanted
                if name not in secrets
            ),
        ],
    }


def _problems(found: Found, directory: Path, settings: Mapping[str, Any]) -> Iterator[str]:
    """Each check relies on those before it."""
    cluster = settings["cluster"]
    if settings["confirmation"].strip() != cluster:
        yield f"confirm_lost_state is {settings['confirmation']!r}, expected the cluster's name {cluster}: correct it"
    if down := sorted(name for name, one in found.items() if "owner" not in one):
        yield (
            f"{abridged(down, _SHOWN)} could not be inspected, expected every host of the inventory: start them and "
            "run without --limit, or remove those from the inventory that are gone for good"
        )
    marks: dict[str, list[str]] = {}
    for name, one in sorted(found.items()):
        if one["owner"]:
            marks.setdefault(one["owner"], []).append(name)
    if [mark.split()[0] for mark in marks] != [cluster]:
        listed = "; ".join(f"'{mark}' on {abridged(names, _SHOWN)}" for mark, names in marks.items()) or "no mark"
        yield (
            f"The hosts have {listed} in /etc/lambdafs/deployment, expected the mark of one deployment named "
            f"{cluster}: correct the inventory or lambdafs_cluster_name"
        )
    if (directory / HOSTS_FILE).exists() and read_record(directory).id != min(marks).split()[-1]:
        yield (
            f"{directory} records another deployment than that of these hosts, expected an empty state directory: set "
            "lambdafs_state_dir to a new one, or correct the inventory"
        )


def _hosts(found: Found, read: Found, groups: Mapping[str, Sequence[str]], first_server_id: int) -> dict[str, Host]:
    """The servers keep their IDs and addresses, which the inventory does not determine."""
    first = {"zookeeper": first_server_id, "ndb_mgmd": FIRST_ID[MGMD], "ndb_datanode": FIRST_ID[DATANODE]}
    if groups.get("ndb_sql"):  # otherwise an SQL node has the index of its management server
        first["ndb_sql"] = FIRST_ID[SQL]
    with_hadoop = {name for name, one in read.items() if one["has_hadoop"]}
    others = {
        tier: assign_indexes(sorted(with_hadoop.intersection(groups.get(tier, ()))), {}) for tier in HADOOP_GROUPS
    }
    servers = {address for one in read.values() for address in one["server_addresses"]}
    hosts = {}
    for name, one in found.items():
        indexes = {tier: number - first[tier] for tier, number in read[name]["ids"].items() if tier in first}
        indexes |= {tier: numbers[name] for tier, numbers in others.items() if name in numbers}
        address = select_address(one, None, min(servers.intersection(one["addresses"]), default=""), servers)
        login = read[name]["user"] or one["user"], one["group"], one["home"]
        hosts[name] = Host(address, *login, one["memory_mb"], list(one["host_keys"]), indexes, one["ssh_port"])
    return hosts


def _records(read: Found, groups: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """The file that records the databases, if the drivers show both."""
    databases = {
        system: _agreed({name: read[name] for name in groups.get(f"driver_{system}", ()) if name in read}, "database")
        for system in DATABASES
    }
    return {"records.json": json.dumps(database_tags(databases)) + "\n"} if all(databases.values()) else {}


def _agreed(read: Found, name: str) -> str:
    """The value, if all hosts that have one have the same."""
    values = {str(one[name]) for one in read.values() if one[name]}
    return values.pop() if len(values) == 1 else ""


def _secret_files(secrets: Mapping[str, str], public_key: str) -> Iterator[tuple[str, str]]:
    if "ndb_password" in secrets:
        yield "ndb_password", secrets["ndb_password"]
    if "ssh_key" in secrets and public_key:
        yield from (("vm_ssh_key", secrets["ssh_key"]), ("vm_ssh_key.pub", public_key))
    if "api_key" in secrets:  # it proves whose the release is, from which the playbooks read the other keys
        yield "openwhisk/keys.json", json.dumps({"system": secrets["api_key"]}) + "\n"
