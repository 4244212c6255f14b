# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides from successive observations whether a release has a permanent failure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from ..common.kubernetes import Object, name_of, seconds_of
from .pods import condition, containers, crashes, last_crash, obstacle, phase, running_init_container, state

# The kubelet pauses for 0, 10, 20, 40, 80, 160 and then 300 s before it restarts a container
_CRASH_LOOP = 5
_UNEXCUSED_CRASHES = 2
"""How often a container must crash after all other pods have started. Its first such run may have begun earlier."""
_CRASHES_WITHOUT_PROGRESS = 8
"""After this many crashes, other pods that are still not ready probably wait for the crashing one."""
_STARTUP_CRASHES = 2
# Matches permanent pull errors. A plain "not found" is not one: containerd also reports it for its own content and
# snapshots, which the next pull repairs
_REFUSED = re.compile(
    r"failed to resolve (image|reference \S+): \S+: not found|from remote: not found|pull rate limit"
    r"|no match for platform|pull access denied|401 Unauthorized|403 Forbidden"
)
_NEVER_PULLED = ("InvalidImageName", "ErrImageNeverPull")
_REFUSED_SECONDS = 60
_STABLE_SECONDS = (10, 120)

_Key = tuple[str, str]


class Prognosis:
    """Tracks the pods during one wait. Crashes from before the first observation do not end the wait."""

    def __init__(self) -> None:
        self._existing: set[str] | None = None
        self._progress: set[tuple[str, str]] = set()
        self._crashes_at_progress: dict[_Key, int] = {}
        self._excused: dict[_Key, int] = {}
        self._reasons: dict[_Key, str] = {}
        self._refused_since: dict[_Key, float] = {}

    def failure(self, pods: Sequence[Object], jobs: Sequence[Object], now: float) -> str:
        """Record an observation. Return a phrase for a permanent failure, or an empty string.

        Args:
            pods: the release's pods that are neither terminating nor outdated.
            jobs: the release's Jobs.
            now: a monotonic time.
        """
        if self._existing is None:
            self._existing = set(map(_uid, jobs))
        failed = [job for job in jobs if condition(job, "Failed") and _uid(job) not in self._existing]
        found = [
            *(f"Job {name_of(job)} has failed" for job in failed),
            *self._refused_images(pods, now),
            *self._crash_loops(pods),
        ]
        return found[0] if found else ""

    def _refused_images(self, pods: Sequence[Object], now: float) -> Iterator[str]:
        """Yield a phrase for each pod whose image the registry keeps refusing.

        A container still shows its last error during the next pull, so only a return to ErrImagePull counts as a new
        refusal.
        """
        for key, pod, container in _containers(pods):
            waiting = obstacle(container)
            reason = waiting.get("reason", "")
            is_new, self._reasons[key] = reason != self._reasons.get(key), reason
            is_refused = reason == "ErrImagePull" and _REFUSED.search(waiting.get("message", ""))
            if reason in _NEVER_PULLED or (is_refused and is_new):
                if now - self._refused_since.setdefault(key, now) >= _REFUSED_SECONDS:
                    yield f"pod {name_of(pod)} cannot pull its image"
            elif not is_refused and reason != "ImagePullBackOff":
                self._refused_since.pop(key, None)

    def _crash_loops(self, pods: Sequence[Object]) -> Iterator[str]:
        starting = list(filter(_is_starting, pods))
        progress = {(_uid(pod), "Ready" if condition(pod, "Ready") else phase(pod)) for pod in pods} - self._progress
        self._progress |= progress
        advancing = {uid for uid, _stage in progress} | {_uid(pod) for pod in starting if phase(pod) == "Pending"}
        for key, pod, container in _containers(pods):
            count = crashes(container)
            if key not in self._excused or advancing - {_uid(pod)}:
                self._crashes_at_progress[key] = self._excused[key] = count
            elif starting:
                self._excused[key] = count
            is_looping = count >= _CRASH_LOOP and count - self._excused[key] >= _UNEXCUSED_CRASHES
            if is_looping or count - self._crashes_at_progress[key] >= _CRASHES_WITHOUT_PROGRESS:
                yield f"pod {name_of(pod)} keeps crashing"


def is_crashing(pod: Object, now: float) -> bool:
    """Whether a container of the pod has crashed, and has not yet run clearly longer than it did before the crash.

    Args:
        now: seconds since 1970.
    """
    least, most = _STABLE_SECONDS
    for _key, _pod, container in _containers([pod]):
        if not (ended := last_crash(container)):
            continue
        if not (running := state(container, "running")):
            return True
        times = ended.get("startedAt"), ended.get("finishedAt")
        lasted = seconds_of(times[1]) - seconds_of(times[0]) if times[0] and times[1] else 0
        if lasted < most and now - seconds_of(running["startedAt"]) < least + 2 * lasted:
            return True
    return False


def _is_starting(pod: Object) -> bool:
    """Whether a pod is still starting, so that pods that need it may crash. A Job's pod counts until it completes."""
    is_up = condition(pod, "Ready") and pod["spec"].get("restartPolicy", "Always") == "Always"
    return (
        phase(pod) in ("Pending", "Running")
        and not is_up
        and not running_init_container(pod)
        and all(crashes(one) <= _STARTUP_CRASHES for one in containers(pod))
    )


def _containers(pods: Sequence[Object]) -> Iterator[tuple[_Key, Object, Object]]:
    """Yield the key, pod and status of each container that the kubelet still tries to run."""
    for pod in pods:
        if phase(pod) in ("Pending", "Running"):
            yield from (((_uid(pod), one["name"]), pod, one) for one in containers(pod))


def _uid(item: Object) -> str:
    return str(item["metadata"]["uid"])
