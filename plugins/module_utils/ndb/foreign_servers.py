# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Servers that the collection did not start and that conflict with one of its NDB nodes."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

Process = Mapping[str, Any]

# By unit of the collection, the process names of the same kind of server
_NAMES = {
    "ndb-mgmd.service": ("ndb_mgmd",),
    "ndb-datanode.service": ("ndbmtd", "ndbd"),
    "ndb-sql.service": ("mysqld", "mariadbd"),
}
SERVER_NAMES = frozenset(name for names in _NAMES.values() for name in names)
# Any other unit may be cron, SSH or cloud-init, which only happened to start the process and must not be disabled
_DATABASE_UNIT = re.compile(r"(?:mysql|mariadb|ndb)[\w@.-]*\.service")
# By unit, the port that such a server takes by default, and the setting that moves the node's own
_PORTS = {"ndb-mgmd.service": (1186, "ndb_common_mgmd_port"), "ndb-sql.service": (3306, "ndb_sql_port")}


def _conflicts(process: Process, unit: str, port: int) -> bool:
    """Whether a process conflicts with the unit's node.

    A server on other ports does not. One without a port counts as on the default port, because it may be starting.
    """
    if process["unit"] == unit:
        return False
    if process["name"] not in _NAMES[unit]:
        return port in process["ports"]
    return not port or unit not in _PORTS or port in (process["ports"] or [_PORTS[unit][0]])


def _stop_command(processes: Sequence[Process]) -> str:
    units = {process["unit"] for process in processes if _DATABASE_UNIT.fullmatch(process["unit"])}
    pids = [str(process["pid"]) for process in processes if process["unit"] not in units]
    commands = [f"sudo systemctl disable --now {unit}" for unit in sorted(units)]
    return "; ".join(commands + ([f"sudo kill {' '.join(pids)}"] if pids else []))


def foreign_server_problem(processes: Iterable[Process], unit: str, port: int = 0) -> str:
    """The message for processes that conflict with a unit of the collection; empty if there are none.

    Args:
        processes: the VM's server processes, as `server_processes` returns them.
        unit: the unit that runs the node.
        port: the node's TCP port; 0 for a data node, which conflicts with any other data node on the VM.
    """
    foreign = [process for process in processes if _conflicts(process, unit, int(port))]
    if not foreign:
        return ""
    found = ", ".join(
        f"{process['name']} (process {process['pid']}"
        + (f" of {process['unit']}" if process["unit"] else "")
        + (f", listening on port {port})" if int(port) in process["ports"] else ")")
        for process in foreign
    )
    beside = f" To keep it, set {_PORTS[unit][1]} to a free port." if unit in _PORTS else ""
    return (
        f"found {found}, which {unit} did not start; expected no other such server on this VM.{beside} If nothing"
        f" depends on it, stop it on the VM with '{_stop_command(foreign)}', which keeps its files, make sure that it"
        " does not start at boot, and run again"
    )
