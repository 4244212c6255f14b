# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The default size of NDB's data nodes on the user's own machines."""

from __future__ import annotations

from ..ndb.disk_fit import SOFTWARE_MB, largest_memory_mb
from .plan import Plan


def datanode_memory_mb(plan: Plan, replicas: int) -> int:
    """The size that the deployment has; for a new one, what fits half of the memory and the free disk space.

    Other tiers may share a host, now or later. If no size fits the disk, the role's preflight reports that.
    """
    if plan.known.datanode_memory_mb:
        return plan.known.datanode_memory_mb
    names = [name for name, host in plan.hosts.items() if "ndb_datanode" in host.indexes]
    half = min((plan.hosts[name].memory_mb for name in names), default=0) // 2
    found = [plan.reached[name] for name in names if name in plan.reached]
    # A record of format 1 has no size, and its deployment was sized by memory alone
    if not found or any("ndb_datanode" in host.indexes for host in plan.known.hosts.values()):
        return half
    free_mb = min(one["storage_mb"] for one in found) - SOFTWARE_MB
    return largest_memory_mb(free_mb, half, min(one["cpus"] for one in found), replicas) or half
