# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Public filters that convert their arguments or errors. Their documentation is in plugins/filter."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system import hadoop_properties as work
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.datanode_state import lost_groups
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk import disk_of, in_gib
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import (
    MIB,
    InvalidParameter,
    data_node_parameters,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.sync import is_shared
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.inventory import (
    absence_problems,
    hosts_of,
    inventory_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.inventory import describe_servers


def hadoop_properties(facts: Mapping[str, Any], kind: str, role: str) -> dict[str, str]:
    """The properties of one of Hadoop's files."""
    try:
        return work.hadoop_properties(facts, kind, role)
    except KeyError as error:
        raise AnsibleFilterError(
            f"hadoop_properties: the fact {error} is missing, expected it for {kind} of {role}"
        ) from error
    except ValueError as error:
        raise AnsibleFilterError(f"hadoop_properties: {error}") from error


def ndb_lost_groups(
    known: Sequence[int], replicas: int, present: Mapping[Any, bool], started: Sequence[int]
) -> list[list[int]]:
    """The node groups without data; the keys of `present` may be strings."""
    return lost_groups(known, replicas, {int(node_id): bool(has) for node_id, has in present.items()}, started)


def ndb_needed_disk(
    given: Mapping[str, Any], memory_mb: int, cpus: int, deployments: int, replicas: int = 0
) -> dict[str, Any]:
    """The GiB that a data node with these parameters writes.

    Raises:
        AnsibleFilterError: a parameter is out of range, or does not fit the VM.
    """
    try:
        parameters, _needed = data_node_parameters(given, int(memory_mb), int(cpus), int(deployments))
    except InvalidParameter as error:
        raise AnsibleFilterError(str(error)) from error
    disk = disk_of(parameters, int(replicas))
    return {
        "data_memory": parameters["DataMemory"],
        "checkpoints_gib": in_gib(disk.checkpoints),
        "redo_log_gib": in_gib(disk.redo_log),
        "backup_gib": in_gib(disk.backup),
        "needed_gib": in_gib(disk.needed),
    }


def ndb_needed_memory(given: Mapping[str, Any], deployments: int) -> int:
    """MiB that a data node with these parameters needs at least.

    Raises:
        AnsibleFilterError: a parameter is out of range.
    """
    try:
        _values, needed = data_node_parameters(given, 0, 0, int(deployments))
    except InvalidParameter as error:
        raise AnsibleFilterError(str(error)) from error
    return needed // MIB


def shared_state(paths: Iterable[str]) -> list[str]:
    """Those of the paths that control nodes share."""
    return [path for path in paths if is_shared(path)]


def vm_problems(
    instances: Sequence[Mapping[str, Any]],
    hosts: Iterable[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    deployment: Mapping[str, str],
    sources: Iterable[str] = (),
    tiers: Iterable[Mapping[str, Any]] = (),
    tags: Iterable[str] = (),
) -> list[str]:
    """Why the inventory does not match the instances."""
    return [
        *inventory_problems(hosts_of(hosts, hostvars), instances, deployment, sources),
        *absence_problems(tiers, instances, tags),
    ]


_DEFAULT_PORTS = {"client": 2181, "quorum": 2888, "election": 3888}


def zookeeper_servers(
    names: Sequence[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    first_id: int = 0,
    ports: Mapping[str, int] | None = None,
) -> list[dict[str, Any]]:
    """The servers of the ensemble."""
    return describe_servers(names, hostvars, first_id, ports or _DEFAULT_PORTS)
