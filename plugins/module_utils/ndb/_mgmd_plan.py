# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_mgmd has to do, given the state of each host."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

UNIT = "ndb-mgmd.service"


def _is_settled(variables: Mapping[str, Any], units: Mapping[str, Mapping[str, Any]]) -> bool:
    """Whether this run has found the server installed, and running with the wanted units and configuration."""
    return bool(
        variables.get("__lambdafs_complete")
        and variables.get("__ndb_mgmd_configuration", {}).get("in_place")
        and not variables.get("__ndb_mgmd_written", {}).get("changed")
        and not units[UNIT]["restart_reasons"]
        and all(unit["settled"] for unit in units.values())
    )


def mgmd_plan(hosts: Sequence[str], hostvars: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """The plan for the hosts of a play. It has `pending` only after the unit was inspected on all of them."""
    variables = {host: hostvars[host] for host in hosts}
    units = {host: variables[host].get("_ndb_common_server", {}).get("units", {}) for host in hosts}
    if not all(UNIT in units[host] for host in hosts):
        return {"steady": False}
    return {
        "steady": all(_is_settled(variables[host], units[host]) for host in hosts),
        "pending": [host for host in hosts if units[host][UNIT]["restart_reasons"]],
    }
