# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_mgmd has to do, given the state of each host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._steps import hosts_by_step

UNIT = "ndb-mgmd.service"
SHUTDOWN_UNIT = "ndb-mgmd-shutdown.service"


def _host_steps(host: Mapping[str, Any]) -> dict[str, Any]:
    """Whether each step is pending on one host."""
    units = host["state"]["units"]
    is_in_place = host["state_is_current"] and (host["configuration"] or {}).get("in_place")
    return {
        "configure": not is_in_place or (host["units_written"] or {}).get("changed"),
        "start": not units[UNIT]["settled"],
        "start_shutdown_unit": not units[SHUTDOWN_UNIT]["settled"],
        "wait": not units[UNIT]["running"],
        "restart": units[UNIT]["restart_reasons"],
    }


def mgmd_plan(hosts: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Plan the work on the hosts of a play.

    Args:
        hosts: by host of the play: `state`, `configuration` and `units_written` (the results of ndb_server_info,
            ndb_config and vm_files), and `state_is_current`. A value is None until its task has run.

    Returns:
        `steps`, with the hosts on which each step is pending. Until the units were inspected on every host, the only
        step is `configure`.
    """
    if not all(host["state"] and {UNIT, SHUTDOWN_UNIT} <= set(host["state"]["units"]) for host in hosts.values()):
        return {"steps": {"configure": list(hosts)}}
    return {"steps": hosts_by_step({name: _host_steps(host) for name, host in hosts.items()})}
