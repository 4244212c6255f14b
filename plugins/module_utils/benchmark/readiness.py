# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides from their inspections whether the VMs can run a benchmark."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..software.builds import client_problems
from ..vms.transient_unit import RUNNING


def benchmark_host_problems(
    hosts: Sequence[Mapping[str, Any]], jar: str, expected: Mapping[str, str], on_aws: bool
) -> list[str]:
    """Why a run cannot start.

    Args:
        hosts: for a VM (`item`), the result of the module _benchmark_host_info.
        jar: the path of the utility.
        expected: the `checksum` of Hadoop and the `program_checksum` of the utility; empty if any build will do.
        on_aws: whether the VMs are EC2 instances.
    """
    if lost := [host["item"] for host in hosts if host.get("unreachable")]:
        advice = (
            "terminate them so that their Auto Scaling group replaces them"
            if on_aws
            else "remove them from the inventory"
        )
        return [
            f"{', '.join(lost)} cannot be reached over SSH, expected the leader and all followers to answer;"
            f" repair them, or {advice}"
        ]
    if missing := [host["item"] for host in hosts if not host["program_checksum"]]:
        return [
            f"{jar} is not on {', '.join(missing)}, expected the benchmark utility; set lambdafs_software or"
            " driver_vm_benchmark_archive, and run site.yml --tags driver"
        ]
    return client_problems(hosts, expected) + _busy_problems(hosts)


def _busy_problems(hosts: Sequence[Mapping[str, Any]]) -> list[str]:
    running = [
        f"{unit['name']} on {host['item']} since {unit['since']}"
        for host in hosts
        for unit in host["units"]
        if unit["state"] == RUNNING
    ]
    if not running:
        return []
    return [
        f"{', '.join(running)} is still running, expected no other benchmark; wait for it, or stop it there with"
        " systemctl stop 'lambdafs-benchmark-*'"
    ]
