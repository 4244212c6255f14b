# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether data nodes fit the instance type and the volumes that they will get on AWS."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .disk import disk_of, in_gib
from .disk_fit import DATA_VOLUME, ROOT_VOLUME, SOFTWARE_MB
from .memory_checks import size_advice, usable_mib
from .parameters import GIB, MIB, InvalidParameter, data_node_parameters, free_memory


def planned_size_report(given: Mapping[str, Any], planned: Mapping[str, Any], vm: Mapping[str, int]) -> dict[str, Any]:
    """The `problems` of new data nodes, and the `warning` if only a backup does not fit.

    Args:
        given: the data node parameters that are set.
        planned: the settings `memory_mb`, `cpus`, `deployments`, `replicas`, `device`, `data_gib` and `root_gib`.
        vm: `memory_mib` and `vcpus` of the instance type.
    """
    size = planned["memory_mb"] or vm["memory_mib"], planned["cpus"] or vm["vcpus"], planned["deployments"]
    try:
        parameters, needed = data_node_parameters(given, *size)
    except InvalidParameter as error:
        return {"problems": [str(error)], "warning": ""}
    problems, usable = [], usable_mib(vm["memory_mib"])
    if planned["memory_mb"] > vm["memory_mib"] and needed > free_memory(usable):
        problems.append(
            f"lambdafs_ndb_datanode_instance_type has {vm['memory_mib']} MiB, expected room for the {needed // MIB} "
            f"MiB of a data node: {size_advice(given, usable)}, or choose a larger type"
        )
    uses_root = not (planned["device"] and planned["data_gib"])
    # A named device without a data volume is an instance store, whose size is checked on the host
    if uses_root and planned["device"] not in ("", "auto"):
        return {"problems": problems, "warning": ""}
    disk = disk_of(parameters, planned["replicas"])
    gib, wanted = (
        (planned["root_gib"], disk.needed + SOFTWARE_MB * MIB) if uses_root else (planned["data_gib"], disk.needed)
    )
    found = f"{DATA_VOLUME} is {gib}"
    if uses_root:
        found = f"{ROOT_VOLUME} gives {gib} GiB and the data nodes keep their data there"
    other = f", set {DATA_VOLUME} to {in_gib(disk.needed)}," if uses_root and planned["device"] else ","
    text = (
        f"{found}; expected {in_gib(wanted)} or more: with DataMemory={parameters['DataMemory']} checkpoints take up "
        f"to {in_gib(disk.checkpoints)} GiB, the redo log {in_gib(disk.redo_log)} and a backup {in_gib(disk.backup)}; "
        f"raise it{other} or lower ndb_mgmd_data_memory"
    )
    if gib * GIB < wanted - disk.backup:
        return {"problems": [*problems, text], "warning": ""}
    return {"problems": problems, "warning": text if gib * GIB < wanted else ""}
