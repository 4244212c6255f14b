# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Watches the objects of a release during a wait, and ends the wait if it cannot succeed."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from ..common.kubernetes import ACTION_LABEL, KubernetesError, Object, Release, name_of
from ..common.polling import poll
from .pods import blocks_rollout, is_outdated
from .prognosis import Prognosis, is_crashing
from .refusals import WORKLOADS, lacks, obstacles

_INTERVAL = 3
# Minimum wait for a refusal from before the watch began, because the upgrade or rollback may remove the refused object
_EARLIER_REFUSAL_SECONDS = 60


class Watch:
    """Observes a release during one wait. `failure` says why the wait cannot succeed, and is empty otherwise."""

    def __init__(self, release: Release) -> None:
        self.failure = ""
        self._release = release
        self._prognosis = Prognosis()
        self._deadlines: dict[str, float] | None = None

    @contextmanager
    def during_rollout(self, interrupt: Callable[[], None]) -> Iterator[None]:
        """While the body runs, delete the pods that block a StatefulSet, and call `interrupt` on a failure."""
        done = threading.Event()

        def watch() -> None:
            while not self.failure and not done.wait(_INTERVAL):
                with suppress(KubernetesError):  # Helm reports an API that stays unavailable
                    for pod in self._observe()[1]:
                        self._release.delete_pod(pod)
            if self.failure:
                interrupt()

        with suppress(KubernetesError):
            self._observe()
        thread = threading.Thread(target=watch, daemon=True)
        thread.start()
        try:
            yield
        finally:
            done.set()
            thread.join()

    def wait_for_crashed_pods(self, timeout: float) -> str:
        """Wait until every crashed container runs steadily. Return a phrase for the failure, or an empty one."""
        crashing = poll(
            lambda: [name_of(pod) for pod in self._observe()[0] if is_crashing(pod, time.time())],
            lambda names: not names or bool(self.failure),
            timeout,
            _INTERVAL,
        )
        return self.failure or (f"pod {crashing[0]} has not recovered within {timeout:g} s" if crashing else "")

    def _observe(self) -> tuple[list[Object], list[Object]]:
        """Update `failure`. Return the current pods, and the outdated ones that block a rollout."""
        release, own = self._release, f"release={self._release.name}"
        # The pods of actions have the release's label too
        listed = release.select("pods", f"{own},!{ACTION_LABEL}")
        pods = [pod for pod in listed if not pod["metadata"].get("deletionTimestamp")]
        workloads = [item for kind in WORKLOADS for item in release.select(kind, own)]
        jobs = release.select("jobs", own)
        current = [pod for pod in pods if not is_outdated(pod, workloads)]
        others = [item for kind in ("services", "persistentvolumeclaims") for item in release.select(kind, own)]
        now = time.monotonic()
        self.failure = self._refusal([*others, *workloads], now) or self._prognosis.failure(current, jobs, now)
        return current, [pod for pod in pods if blocks_rollout(pod, workloads)]

    def _refusal(self, objects: list[Object], now: float) -> str:
        """A phrase for a refusal that has lasted long enough, or an empty one."""
        events = self._release.select("events", "") if any(map(lacks, objects)) else []
        least = _EARLIER_REFUSAL_SECONDS if self._deadlines is None else 0
        self._deadlines = {
            one.summary: (self._deadlines or {}).get(one.summary, now + max(one.seconds, least))
            for one in obstacles(objects, events)
            if one.seconds is not None
        }
        return next((summary for summary, deadline in self._deadlines.items() if deadline <= now), "")
