# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Watches the pods of a release during a wait, and ends the wait if it cannot succeed."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from ansible_collections.lambdafs.cluster.plugins.module_utils._kubernetes import (
    ACTION_LABEL,
    KubernetesError,
    Object,
    Release,
    name_of,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm._pods import blocks_rollout, is_outdated
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm._prognosis import Prognosis, is_crashing
from ansible_collections.lambdafs.cluster.plugins.module_utils.polling import poll

_INTERVAL = 3


class Watch:
    """One wait. `failure` says why it cannot succeed, and is empty while it can."""

    def __init__(self, release: Release) -> None:
        self.failure = ""
        self._release = release
        self._prognosis = Prognosis()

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
        workloads = [
            item for kind in ("statefulsets", "daemonsets", "replicasets") for item in release.select(kind, own)
        ]
        jobs = release.select("jobs", own)
        current = [pod for pod in pods if not is_outdated(pod, workloads)]
        self.failure = self._prognosis.failure(current, jobs, time.monotonic())
        return current, [pod for pod in pods if blocks_rollout(pod, workloads)]
