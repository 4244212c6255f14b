# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides which hosts of the inventory are not members of their tier."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..common.tiers import ALL, SCALED


def excluded_hosts(
    groups: Mapping[str, Sequence[str]], indexes: Mapping[str, int], counts: Mapping[str, int]
) -> dict[str, list[str]]:
    """Return the hosts of the two groups that plays exclude.

    `left_out` has the servers beyond their tier's count, and the file systems' hosts if there is no database.
    `without_sql_node` has the hosts of NDB's management servers and SQL nodes that run no SQL node.

    Args:
        groups: the inventory's groups.
        indexes: the index of each host of the counted tiers.
        counts: the counts of `zookeeper`, `ndb_mgmd` and `ndb_sql`. Data nodes are never removed.
    """
    left_out = [host for tier in counts for host in groups.get(tier, ()) if indexes[host] >= counts[tier]]
    managers, sql_hosts = groups.get("ndb_mgmd", ()), groups.get("ndb_sql", ())
    if set(managers) <= set(left_out):
        left_out += [host for tier in ALL if tier.tag == "driver" for host in groups.get(tier.group, ())]
    sql_nodes = set(sql_hosts if counts["ndb_sql"] else managers) - set(left_out)
    return {"left_out": left_out, "without_sql_node": [one for one in (*managers, *sql_hosts) if one not in sql_nodes]}


def scaled_hosts(groups: Mapping[str, Sequence[str]], sizes: Mapping[str, int]) -> dict[str, list[str]]:
    """Return the hosts of each tier that an experiment scales: all, or the first ones of a group that has a size."""
    return {tier.group: list(groups.get(tier.group, ()))[: sizes.get(tier.group)] for tier in SCALED}
