# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that the invokers' pools hold one NameNode of every deployment, given how OpenWhisk assigns them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

_NAMESPACE = "whisk.system"


def home_invoker(action: str, invokers: int) -> int:
    """The invoker of an action without the scheduler. Others run it only while requests occupy that whole pool."""
    return abs(_java_hash(_NAMESPACE) ^ _java_hash(f"{_NAMESPACE}/{action}")) % invokers


def eviction_warning(actions: Sequence[str], invokers: int, slots: int, has_scheduler: bool) -> str:
    """Why NameNodes would evict each other, or an empty string.

    Args:
        slots: the NameNodes that one invoker's pool holds.
    """
    invokers = max(invokers, 1)
    homes = [
        number % invokers if has_scheduler else home_invoker(name, invokers) for number, name in enumerate(actions)
    ]
    most = max(Counter(homes).values(), default=0)
    if most <= slots:
        return ""
    return (
        f"one of {invokers} invokers gets {most} NameNode deployments, expected at most the {slots} that its pool "
        "holds, so their NameNodes will evict each other; leave eks_openwhisk_pool_memory_mb at 0, and raise "
        "lambdafs_eks_invoker_count or set eks_openwhisk_invoker_replicas to 1"
    )


def _java_hash(text: str) -> int:
    value = 0
    for character in text:
        value = (31 * value + ord(character) + 2**31) % 2**32 - 2**31
    return value
