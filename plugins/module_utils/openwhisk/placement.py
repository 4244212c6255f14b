# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Predicts how OpenWhisk assigns deployments to the invokers' pools."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

UPSTREAM_CONCURRENCY = 4
MAX_CONCURRENCY: Final = 50
"""The most HTTP requests that OpenWhisk may send to a NameNode of the default image at a time.

Its runtime has 25 threads and a queue of 30, and further requests hang. The margin is for threads that have sent their
response, so that OpenWhisk sends the next request, but are not yet free.
"""
_NAMESPACE = "whisk.system"


def action_concurrency(queue: Mapping[str, Any], configured: int, maximum: int) -> int:
    """Return the concurrency to register for the actions: the queue's, or else the configured or highest one.

    Without a queue, only the highest concurrency keeps NameNodes from evicting each other.
    """
    return int(queue.get("concurrency", configured or min(MAX_CONCURRENCY, maximum)))


def home_invoker(action: str, invokers: int) -> int:
    """Return the invoker that runs an action without the scheduler. Others run it only while that invoker is full."""
    return abs(_java_hash(_NAMESPACE) ^ _java_hash(f"{_NAMESPACE}/{action}")) % invokers


@dataclass(frozen=True)
class Pools:
    """The invokers' pools.

    Attributes:
        slots: the NameNodes that one pool holds.
        deployments: how many deployments each invoker gets.
    """

    slots: int
    deployments: Sequence[int]

    @classmethod
    def of(cls, actions: Sequence[str], invokers: int, slots: int, has_scheduler: bool) -> Pools:
        """Assign the actions to the invokers."""
        invokers = max(invokers, 1)
        homes = Counter(
            number % invokers if has_scheduler else home_invoker(name, invokers) for number, name in enumerate(actions)
        )
        return cls(slots, [homes[invoker] for invoker in range(invokers)])

    @property
    def even_room(self) -> int:
        """The NameNodes that fit in all pools if every deployment has the limit that the most crowded pool allows."""
        return self.slots * sum(self.deployments) // max(*self.deployments, 1)


def placement_warning(pools: Pools) -> str:
    """Why some deployments have no room in their invoker's pool, or an empty string."""
    if max(pools.deployments) <= pools.slots:
        return ""
    return (
        f"one of {len(pools.deployments)} invokers gets {max(pools.deployments)} NameNode deployments, expected at "
        f"most the {pools.slots} that its pool holds, so their NameNodes will evict each other; leave "
        "eks_openwhisk_pool_memory_mb at 0, and raise lambdafs_eks_invoker_count or set "
        "eks_openwhisk_invoker_replicas to 1"
    )


def _java_hash(text: str) -> int:
    value = 0
    for character in text:
        value = (31 * value + ord(character) + 2**31) % 2**32 - 2**31
    return value
