# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Watches λFS's NameNodes during a benchmark, and kills them on request. Needs Python 3.9 and kazoo.

Each live NameNode has an ephemeral znode. The parameter TERMINATE makes a NameNode call System.exit, which the Java
runtime turns into an error. OpenWhisk then deletes the pod, once its other HTTP requests have finished.
"""

from __future__ import annotations

import json
import math
import socket
import ssl
import threading
import urllib.error
import urllib.request
from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from time import monotonic, sleep
from typing import Any

_SAMPLE_SECONDS = 1.0
_ZOOKEEPER_SECONDS = 10.0
_REQUEST_SECONDS = 10.0
# The znode of a dead NameNode stays until its session expires: 10 s, plus a tick of ZooKeeper and a sample
_EXPIRY_SECONDS = 13.0
# NameNodes thrash if, on average, each deployment has to replace one this often
_THRASHING_SECONDS = 600
# Also covers the pod's last requests and its grace period of 30 s
_CONFIRM_SECONDS = 60.0
_POLL_SECONDS = 0.1
# OpenWhisk's answers when the action fails
_ACTION_FAILED = (400, 502)
# Without this header, the queue closes the connection instead
_WANTS_STATUS = "X-Queue-Wants-Status"


@dataclass(frozen=True)
class Change:
    """A NameNode has joined or left ZooKeeper."""

    time: float
    deployment: int
    namenode: str
    has_joined: bool


def turnover(
    changes: Iterable[Change], deployments: int, seconds: float, killed: Collection[str]
) -> tuple[dict[str, int], list[str]]:
    """The `cold_starts` and `evictions` in so many seconds, and a problem if the NameNodes thrashed.

    An eviction is any exit that the benchmark has not caused. It is normal for idle NameNodes to make room for those of
    another deployment, so only those count as thrashing whose deployment also had to start one.
    """
    joined: Counter[int] = Counter()
    left: Counter[int] = Counter()
    for change in changes:
        if change.has_joined or change.namenode not in killed:
            (joined if change.has_joined else left)[change.deployment] += 1
    counts = {"cold_starts": sum(joined.values()), "evictions": sum(left.values())}
    replaced, limit = sum((joined & left).values()), max(math.ceil(deployments * seconds / _THRASHING_SECONDS), 2)
    problem = (
        f"the NameNodes thrashed: in {seconds:.0f} s, {replaced} were evicted or crashed and had to be replaced,"
        f" expected fewer than {limit}; see their logs, and the warnings of site.yml --tags preflight"
    )
    return counts, [problem] if replaced >= limit else []


def _counted_until(start: float, end: float) -> float:
    """The end of a run, or a time after the next sample if the run is so short that it may contain none."""
    return end if end - start > _SAMPLE_SECONDS else start + 2 * _SAMPLE_SECONDS


class NameNodeCounter:
    """Lists the live NameNodes once a second in the background. `members` has the latest IDs of each deployment."""

    def __init__(self, properties: Mapping[str, str]) -> None:
        self.members: Sequence[frozenset[str]] = ()
        self._samples: list[tuple[float, int | None]] = []
        self._changes: list[Change] = []
        self._since = monotonic()
        self._stop = threading.Event()
        hosts, deployments = properties.get("serverless.zookeepers.hosts"), properties.get("serverless.deployments.max")
        if hosts and deployments:
            threading.Thread(target=self._sample, args=(hosts, int(deployments)), daemon=True).start()

    def finish(self, start: float | None, end: float | None) -> list[int | None]:
        """Stop; returns the count in each second between two monotonic times, None where ZooKeeper did not answer."""
        self._stop.set()
        samples = list(self._samples)
        if not samples or start is None or end is None:
            return []
        times = [time for time, _count in samples]
        whole_seconds = range(1, math.ceil(round(end - start, 3)))
        moments = [*(start + second for second in whole_seconds), _counted_until(start, end)]
        return [samples[index - 1][1] if (index := bisect_right(times, moment)) else None for moment in moments]

    def await_expiry(self, end: float | None) -> None:
        """Keep watching until the NameNodes that had exited by this monotonic time have left ZooKeeper."""
        if self.members and end is not None:
            self._stop.wait(end + _EXPIRY_SECONDS - monotonic())

    def turnover(
        self, start: float | None, end: float | None, killed: Collection[str] = ()
    ) -> tuple[dict[str, int], list[str]]:
        """The `turnover` between two monotonic times, by default so far; nothing if ZooKeeper never answered."""
        start, end = start or self._since, end or monotonic()
        changes = (
            one
            for one in list(self._changes)
            if start <= one.time <= end + (_SAMPLE_SECONDS if one.has_joined else _EXPIRY_SECONDS)
        )
        return turnover(changes, len(self.members), end - start, killed) if self.members else ({}, [])

    def scaled_out(self, start: float | None, end: float | None) -> bool | None:
        """Whether a deployment had two live NameNodes at once between two monotonic times; None if that is unknown."""
        peaks = self.peaks(start, end)
        return max(peaks) > 1 if peaks else None

    def peaks(self, start: float | None, end: float | None) -> list[int]:
        """For each deployment, the most NameNodes that were alive at once between two monotonic times, if known."""
        if not self.members or start is None or end is None:
            return []
        changes, end = list(self._changes), _counted_until(start, end)
        joined = {(one.deployment, one.namenode): one.time for one in changes if one.has_joined}
        # A znode outlives its NameNode, which must not count beside its replacement
        exited = {(one.deployment, one.namenode): one.time - _EXPIRY_SECONDS for one in changes if not one.has_joined}
        remaining = {(number, name) for number, names in enumerate(self.members) for name in names}
        lives: list[list[tuple[float, float]]] = [[] for _names in self.members]
        for key in {*exited, *remaining}:
            lives[key[0]].append((max(joined.get(key, 0), start), min(exited.get(key, end), end)))
        return [
            max((sum(first <= moment <= last for first, last in own) for moment, _last in own), default=0)
            for own in lives
        ]

    def _note(self, members: Sequence[frozenset[str]]) -> None:
        for deployment, before in enumerate(self.members):
            now = members[deployment]
            self._changes += [Change(monotonic(), deployment, one, one in now) for one in before ^ now]
        self.members = members

    def _sample(self, hosts: str, deployments: int) -> None:
        # Only λFS's drivers need kazoo
        from kazoo.client import KazooClient
        from kazoo.exceptions import KazooException

        client = KazooClient(hosts=hosts, read_only=True)
        client.start_async().wait(_ZOOKEEPER_SECONDS)
        while not self._stop.is_set():
            try:
                requests = [client.get_children_async(f"/namenode{one}/permanent") for one in range(deployments)]
                self._note([frozenset(request.get(timeout=_ZOOKEEPER_SECONDS)) for request in requests])
            except (KazooException, client.handler.timeout_exception):
                self._samples.append((monotonic(), None))
            else:
                self._samples.append((monotonic(), sum(map(len, self.members))))
            self._stop.wait(_SAMPLE_SECONDS)
        client.stop()


def terminate(url: str, key: str, ca_file: str) -> str:
    """Tell one NameNode of a deployment to exit; returns what went wrong, or an empty string."""
    headers = {"Content-Type": "application/json", "Authorization": f"Basic {key}", _WANTS_STATUS: "true"}
    body = json.dumps({"TERMINATE": True}).encode()
    request = urllib.request.Request(url, body, headers)  # noqa: S310 # the endpoint of hdfs-site.xml
    try:
        context = ssl.create_default_context(cafile=ca_file or None)
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # rejects self-signed server certificates
        handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
        urllib.request.build_opener(*handlers).open(request, timeout=_REQUEST_SECONDS).close()
    except urllib.error.HTTPError as error:
        with error:
            return "" if error.code in _ACTION_FAILED else f"POST {url}: HTTP {error.code}"
    except socket.timeout:  # no TimeoutError before Python 3.10
        return ""  # OpenWhisk has the request, and may still run it
    except OSError as error:
        return f"POST {url}: {error}"
    return ""


@dataclass
class _Kill:
    """An attempt. It is confirmed when one of the `candidates` leaves ZooKeeper; that one is the `victim`."""

    time: float
    deployment: int | None
    candidates: frozenset[str] = frozenset()
    error: str = ""
    victim: str = ""
    left: float = 0.0


class NameNodeKiller:
    """Kills one NameNode at a fixed interval, taking the deployments that have one in turn."""

    def __init__(
        self, interval: float, members: Callable[[], Sequence[frozenset[str]]], send: Callable[[int], str]
    ) -> None:
        """Prepare the kills.

        Args:
            interval: seconds between two kills, and before the first.
            members: returns the IDs of each deployment's live NameNodes.
            send: kills a NameNode of a deployment, and returns what went wrong.
        """
        self._interval, self._members, self._send = interval, members, send
        self._kills: list[_Kill] = []
        self._start = self._end = 0.0
        self._previous = -1
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def start(self, workload_start: float, workload_end: float) -> None:
        """Begin in the background, unless that was done. No kill is sent at or after the end."""
        if self._thread.ident is None:
            self._start, self._end = workload_start, workload_end
            self._thread.start()

    def stop(self) -> None:
        """Kill no more NameNodes."""
        self._stop.set()

    def victims(self) -> set[str]:
        """The NameNodes whose kill is confirmed."""
        return {kill.victim for kill in self._kills}

    def finish(self) -> tuple[list[dict[str, Any]], list[str]]:
        """Stop, and wait for outstanding confirmations. Returns the attempts, and a problem if none killed anything."""
        self.stop()
        with suppress(RuntimeError):  # it was never started
            self._thread.join()
        while self._confirm():
            sleep(_POLL_SECONDS)
        attempts = [
            {
                "second": round(kill.time - self._start, 1),
                "left_second": round(kill.left - self._start, 1) if kill.victim else None,
                "deployment": kill.deployment,
                "namenode": kill.victim,
                "confirmed": bool(kill.victim),
                "error": kill.error,
            }
            for kill in self._kills
        ]
        if any(kill.victim for kill in self._kills):
            return attempts, []
        reason = (self._kills[-1].error or "none left ZooKeeper") if self._kills else "the workload ended too early"
        return attempts, [f"no NameNode was killed ({reason}), expected one every {self._interval:g} s"]

    def _run(self) -> None:
        due = self._start + self._interval
        while not self._stop.wait(_POLL_SECONDS):
            self._confirm()
            if due <= monotonic() < self._end:
                self._kills.append(self._kill())
                due = self._start + ((monotonic() - self._start) // self._interval + 1) * self._interval

    def _kill(self) -> _Kill:
        members = self._members()
        turns = [(self._previous + 1 + step) % len(members) for step in range(len(members))]
        deployment = next((number for number in turns if members[number]), None)
        if deployment is None:
            return _Kill(monotonic(), None, error="ZooKeeper lists no live NameNode")
        self._previous = deployment
        kill = _Kill(monotonic(), deployment, members[deployment])
        kill.error = self._send(deployment)
        return kill

    def _confirm(self) -> bool:
        """Assign the NameNodes that have left to the attempts; returns whether one may still be confirmed."""
        accounted = self.victims().union(*self._members())
        pending = False
        for kill in self._kills:
            # A NameNode that leaves later was alive throughout the workload
            deadline = min(kill.time + _CONFIRM_SECONDS, self._end + _EXPIRY_SECONDS)
            if not kill.victim and not kill.error and monotonic() < deadline:
                kill.left = monotonic()
                kill.victim = min(kill.candidates - accounted, default="")
                accounted.add(kill.victim)
                pending = pending or not kill.victim
        return pending
