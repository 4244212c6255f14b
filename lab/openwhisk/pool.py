"""The container pools of the invokers, which select, start and evict containers as OpenWhisk's do."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from time import monotonic, sleep

from lab.openwhisk.handlers import Invocation
from lab.openwhisk.release import Invoker

ACCEPTED_REQUESTS = 55
"""The threads and the queue of the NameNodes' runtime."""


@dataclass
class Container:
    """A container of a revision of an action. Its `directory` exists as long as its pod."""

    action: str
    revision: int
    memory_mb: int
    invoker: str
    directory: Path
    active: int = 0
    last_used: int = 0


class Pools:
    """The containers of all invokers.

    Args:
        start: creates a pod, given a number that no other pod has, and returns its directory.
        evict: deletes the pod of a directory.
        waited: called with the seconds of each wait in the queue.
    """

    def __init__(
        self,
        start: Callable[[Invoker, Invocation, int], Path],
        evict: Callable[[Path], None],
        waited: Callable[[float], None] = lambda _seconds: None,
    ) -> None:
        self._start, self._evict, self._waited = start, evict, waited
        self._containers: list[Container] = []
        self._changed = threading.Condition()
        self._numbers = count(1)

    @contextmanager
    def container(self, invoker: Invoker, invocation: Invocation, admitted: int = 0) -> Iterator[Path]:
        """The directory of the container that runs an invocation. Waits while the pool is full of busy containers.

        Args:
            admitted: how many requests of the action a queue in front of the controller admits; 0 without one.

        Raises:
            TimeoutError: the runtime did not accept the request, so it hung, and the container was destroyed.
        """
        with self._changed:
            began = resumed = monotonic()
            while 0 < admitted <= self._active(invocation) or (found := self._select(invoker, invocation)) is None:
                self._changed.wait()
                resumed = monotonic()
            if admitted:
                self._waited(resumed - began)
            found.active += 1
            found.last_used = next(self._numbers)
            is_accepted = found.active <= ACCEPTED_REQUESTS
        try:
            if not is_accepted:
                sleep(invocation.timeout_ms / 1000)
                self._destroy(found)
                raise TimeoutError(f"The action exceeded its time limits of {invocation.timeout_ms} milliseconds.")
            yield found.directory
        finally:
            with self._changed:
                found.active -= 1
                self._changed.notify_all()

    def remove_deleted(self) -> list[Container]:
        """Forget the containers whose pods are gone, and return them."""
        with self._changed:
            deleted = [one for one in self._containers if not one.directory.exists()]
            self._containers = [one for one in self._containers if one not in deleted]
            self._changed.notify_all()
            return deleted

    def runs(self, action: str) -> bool:
        """Whether an action has a container."""
        return any(one.action == action for one in self._containers)

    def _active(self, invocation: Invocation) -> int:
        return sum(one.active for one in self._containers if one.action == invocation.name)

    def _destroy(self, container: Container) -> None:
        with self._changed:
            if container.invoker:
                container.invoker = ""  # it stays listed until its pod is gone
                self._evict(container.directory)

    def _select(self, invoker: Invoker, invocation: Invocation) -> Container | None:
        pool = [one for one in self._containers if one.invoker == invoker.uid]
        for one in pool:
            if (one.action, one.revision) == (
                invocation.name,
                invocation.revision,
            ) and one.active < invocation.concurrency:
                return one
        if pool and invoker.pool_mb and sum(one.memory_mb for one in pool) + invocation.memory_mb > invoker.pool_mb:
            # The least recently used, even if it is the only container of its action
            victim = min((one for one in pool if not one.active), key=lambda one: one.last_used, default=None)
            if victim is None:
                return None
            self._destroy(victim)
            return self._select(invoker, invocation)
        directory = self._start(invoker, invocation, invocation.revision + next(self._numbers))
        self._containers.append(
            Container(invocation.name, invocation.revision, invocation.memory_mb, invoker.uid, directory)
        )
        return self._containers[-1]
