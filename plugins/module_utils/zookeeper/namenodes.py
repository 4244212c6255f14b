# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the znodes of NameNodes that were stopped, but whose sessions have not expired yet."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from .tree import MEMBER_GROUPS, KazooTree, superfluous_roots

if TYPE_CHECKING:
    from kazoo.client import KazooClient


def outdated_members(client: KazooClient, prefix: str, cutoffs: Sequence[float]) -> list[str]:
    """The ephemeral member znodes that are older than the cutoff of their deployment.

    Args:
        prefix: name of a deployment's root znode without its number.
        cutoffs: seconds since 1970, by deployment number. The last one applies to all higher numbers too.
    """
    tree = KazooTree(client)
    groups = {
        f"{root}/{group}": cutoffs[min(int(root.removeprefix(f"/{prefix}")), len(cutoffs) - 1)]
        for root in superfluous_roots(prefix, 0, tree.children(["/"])["/"])
        for group in MEMBER_GROUPS
    }
    members = {f"{path}/{name}": groups[path] for path, names in tree.children(list(groups)).items() for name in names}
    stats = {path: client.exists_async(path) for path in members}
    return [
        path
        for path, pending in stats.items()
        if (stat := pending.get()) and stat.ephemeralOwner and stat.created < members[path]
    ]
