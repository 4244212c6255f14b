# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Prevents concurrent runs on one deployment, with a process that holds its lock for the lifetime of the run.

It is started as a separate program, so it imports nothing from the collection. It prints one line with the outcome and
continues in the background. On one machine, the lock is a file lock, which the kernel releases when its holder exits.
Across machines, it is a parameter with a lease, which the holder renews while the run is alive. A run that loses that
lock is terminated.
"""

from __future__ import annotations

import argparse
import fcntl
import getpass
import json
import os
import signal
import socket
import sys
import threading
import time
import uuid
from collections.abc import Callable
from contextlib import suppress
from email.utils import parsedate_to_datetime
from pathlib import Path
from typing import Any

try:
    import boto3
    from botocore.config import Config
    from botocore.exceptions import BotoCoreError, ClientError
except ImportError:
    pass  # preflight reports it

HELD = "held"
"""What the program prints if its run holds the lock. Otherwise, it prints the holder."""
LEASE = 30
RENEWAL = 5
_RETRY_INTERVAL = 0.5
_EXIT_INTERVAL = 0.1
_LONGEST_WAIT = 3 * LEASE
_MOST_CLAIMS = 10
_UNKNOWN = {"id": "", "user": "somebody", "host": "another machine", "pid": 0, "since": "now", "renewed": 0}
"""The holder of a parameter that exists and cannot be read yet."""
_RUN = ("host", "pid", "started")
"""The fields that identify a run, even against one with the same PID in a container that no longer exists."""


def describe(holder: dict[str, Any]) -> str:
    """A human-readable description of the lock's holder."""
    return f"{holder['user']}@{holder['host']} (process {holder['pid']}, since {holder['since']})"


def _status(pid: int) -> list[str]:
    """The fields that follow the command in /proc/PID/stat, if the system provides them."""
    try:
        return Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].decode().split()
    except OSError:
        return []


def start_time(pid: int) -> str:
    """The start time of a process in clock ticks, if the system provides it."""
    return "".join(_status(pid)[19:20])


def identity_of(pid: int) -> dict[str, Any]:
    """The identity of the run that requests the lock."""
    return {
        "id": uuid.uuid4().hex,
        "user": getpass.getuser(),
        "host": socket.gethostname(),
        "pid": pid,
        "started": start_time(pid),
        "since": time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime()),
    }


def is_same_run(one: dict[str, Any], other: dict[str, Any]) -> bool:
    """Whether two holders are the same run."""
    return all(one.get(key) == other.get(key) for key in _RUN)


class FileLock:
    """A lock among the runs of one machine."""

    def __init__(self, path: Path, holder: dict[str, Any]) -> None:
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        self._stream = path.open("a+", encoding="utf-8")
        self._holder = holder

    def acquire(self) -> dict[str, Any] | None:
        """Acquire the lock. Return its holder if another run has it."""
        try:
            fcntl.flock(self._stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            self._stream.seek(0)
            with suppress(ValueError):
                found: dict[str, Any] = json.loads(self._stream.read())
                return found
            return {"id": "", "user": "somebody", "host": socket.gethostname(), "pid": 0, "since": "now"}
        self._stream.truncate(0)
        self._stream.write(json.dumps(self._holder))
        self._stream.flush()
        return None

    def renew(self) -> bool:
        """Nothing to renew, since the kernel keeps the lock."""
        return True

    def release(self) -> None:
        """Release the lock."""
        self._stream.truncate(0)
        self._stream.close()


class ParameterLock:
    """A lock among all machines that see one path of Parameter Store.

    AWS requires 30 seconds between deleting a parameter and creating it again, so the lock's parameter stays and is
    overwritten. Creating a parameter that exists fails, which decides between two runs: a lock that was released or has
    expired goes to the run that creates the parameter named after its last holder, the claim.
    """

    def __init__(self, client: Any, path: str, holder: dict[str, Any], lease: float = LEASE) -> None:
        self._client = client
        self._name = f"{path}/lock"
        self._holder = holder
        self._lease = lease

    def _create(self, name: str) -> bool:
        try:
            self._client.put_parameter(Name=name, Value=json.dumps(self._holder), Type="String")
        except self._client.exceptions.ParameterAlreadyExists:
            return False
        return True

    def _overwrite(self, value: dict[str, Any]) -> None:
        self._client.put_parameter(Name=self._name, Value=json.dumps(value), Type="String", Overwrite=True)

    def _read(self, name: str) -> dict[str, Any] | None:
        """The parameter's writer, its write time (``renewed``), and whether it is ``free`` by the AWS clock."""
        try:
            answer = self._client.get_parameter(Name=name)
        except self._client.exceptions.ParameterNotFound:
            return None
        date = answer["ResponseMetadata"]["HTTPHeaders"].get("date")
        now = parsedate_to_datetime(date).timestamp() if date else time.time()
        renewed = answer["Parameter"]["LastModifiedDate"].timestamp()
        holder: dict[str, Any] = json.loads(answer["Parameter"]["Value"])
        return holder | {"renewed": renewed, "free": holder.get("released", False) or now - renewed > self._lease}

    def _is_own(self, holder: dict[str, Any] | None) -> bool:
        return holder is not None and holder["id"] == self._holder["id"] and not holder.get("released")

    def acquire(self) -> dict[str, Any] | None:
        """Acquire the lock. Return its holder if another run has it."""
        holder = self._read(self._name)
        if holder is None:
            return None if self._create(self._name) else _UNKNOWN
        if not holder["free"]:
            # A write whose response was lost may have acquired it already
            return None if self._is_own(holder) else holder
        return self._take_over(holder)

    def _take_over(self, holder: dict[str, Any]) -> dict[str, Any] | None:
        """Take over a free lock. A claim whose run was killed expires too, and is claimed in the same way."""
        claims = [f"{self._name}-after-{holder['id']}"]
        while not self._create(claims[-1]):
            claimant = self._read(claims[-1])
            if self._is_own(claimant):
                break
            if claimant is None or not claimant["free"] or len(claims) == _MOST_CLAIMS:
                return claimant or _UNKNOWN
            claims.append(f"{self._name}-after-{holder['id']}-{claimant['id']}")
        again = self._read(self._name)
        unchanged = again is not None and (again["id"], again["renewed"]) == (holder["id"], holder["renewed"])
        if unchanged:
            self._overwrite(self._holder)
        for claim in reversed(claims):
            with suppress(self._client.exceptions.ParameterNotFound):
                self._client.delete_parameter(Name=claim)
        return None if unchanged else again or _UNKNOWN

    def renew(self) -> bool:
        """Extend the lease; returns whether the lock was still this run's."""
        if not self._is_own(self._read(self._name)):
            return False
        self._overwrite(self._holder)
        return True

    def release(self, remove: bool = False) -> None:
        """Release the lock. ``remove`` deletes the parameter, after a teardown."""
        if not self._is_own(self._read(self._name)):
            return
        if remove:
            self._client.delete_parameter(Name=self._name)
        else:
            self._overwrite(self._holder | {"released": True})


def acquire(
    lock: Any, own: dict[str, Any], patience: float, interval: float = _RETRY_INTERVAL, limit: float = _LONGEST_WAIT
) -> dict[str, Any] | None:
    """Acquire the lock, waiting briefly for one that is about to be released. Return the holder that kept it.

    A run that already holds the lock from an earlier play gets it immediately. If only renewals show whether the holder
    is alive, wait until the lock is either renewed or expires.

    Raises:
        TimeoutError: neither happened within ``limit`` seconds.
    """
    start = time.monotonic()
    seen: dict[str, Any] = {}
    while True:
        holder: dict[str, Any] | None = lock.acquire()
        if holder is None or is_same_run(holder, own):
            return holder
        waited = time.monotonic() - start
        is_alive = "renewed" not in holder or holder["renewed"] != seen.setdefault(holder["id"], holder["renewed"])
        if is_alive and waited >= patience:
            return holder
        if waited >= limit:
            raise TimeoutError(f"after {limit:g} s the lock of {describe(holder)} was neither renewed nor released")
        time.sleep(interval)


def exit_waiter(pid: int) -> Callable[[float | None], bool]:
    """Return a function that waits for a process to exit, with an optional timeout, and returns whether it has."""
    # macOS and conda's Python have no os.pidfd_open
    started = start_time(pid)

    def has_ended() -> bool:
        try:
            os.kill(pid, 0)
        except OSError:
            return True
        # A process that has exited is a zombie until its parent collects it
        return _status(pid)[:1] == ["Z"] or start_time(pid) != started

    def wait(seconds: float | None) -> bool:
        end = time.monotonic() + (float("inf") if seconds is None else seconds)
        while not has_ended():
            if time.monotonic() >= end:
                return False
            time.sleep(_EXIT_INTERVAL)
        return True

    return wait


def hold(lock: Any, has_ended: Callable[[float | None], bool], lease: float = LEASE, renewal: float = RENEWAL) -> str:
    """Renew the lock until the run ends; returns why it was lost before that, or nothing.

    Errors are tolerated until the lease is about to expire, since another run may take the lock from then on.
    """
    stop, taken = threading.Event(), threading.Event()
    renewed = time.monotonic()

    def renew() -> None:
        nonlocal renewed
        while not stop.wait(renewal):
            started = time.monotonic()
            with suppress(BotoCoreError, ClientError):
                if not lock.renew():
                    taken.set()
                    return
                renewed = started

    # A request that hangs must not delay the end of the run
    renewing = threading.Thread(target=renew, daemon=True)
    renewing.start()
    try:
        while not has_ended(renewal / 5):
            if taken.is_set():
                return "another run has taken it, or its parameter was deleted"
            if time.monotonic() - renewed > lease - renewal / 2:
                return f"it could not be renewed in Parameter Store for {lease:g} s"
    finally:
        stop.set()
    renewing.join(lease)
    return ""


def print_in_run(pid: int, message: str) -> None:
    """Print a message on the run's stderr, if the system allows it."""
    with suppress(OSError):
        stderr = os.open(f"/proc/{pid}/fd/2", os.O_WRONLY | os.O_APPEND | os.O_NONBLOCK | os.O_NOCTTY)
        os.write(stderr, message.encode())
        os.close(stderr)


def _end_run(pid: int, has_ended: Callable[[float | None], bool], reason: str) -> None:
    """Terminate the run, which passes the signal on to its tasks, and print the reason on its stderr if possible."""
    message = (
        f"\n[ERROR]: This run lost the deployment's lock and is terminated: {reason}; expected to hold it until the "
        "end. Check the connection to AWS and that no other run is active, then run the playbook again.\n"
    )
    print_in_run(pid, message)
    with suppress(ProcessLookupError):
        os.kill(pid, signal.SIGTERM)
        if not has_ended(RENEWAL):
            os.kill(pid, signal.SIGKILL)


def removal_request(file: Path) -> Path:
    """The file that asks the holder of the lock ``file`` to delete the lock's parameter when the run ends."""
    return file.with_name(f"{file.name}.remove")


def print_line(line: str) -> None:
    """Print a line for the run that started this program."""
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()


def main() -> None:
    """Acquire the lock, print the outcome, and hold the lock while the run is alive."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--pid", type=int, required=True)
    parser.add_argument("--file", type=Path, required=True)
    parser.add_argument("--path", default="")
    parser.add_argument("--region", default="")
    parser.add_argument("--patience", type=float, default=5)
    given = parser.parse_args()
    holder = identity_of(given.pid)
    locks: list[Any] = [FileLock(given.file, holder)]
    if given.path:
        # Retry a lost response before the lease expires
        config = Config(connect_timeout=RENEWAL, read_timeout=RENEWAL, retries={"mode": "standard"})
        client = boto3.client("ssm", region_name=given.region, config=config)
        locks.append(ParameterLock(client, given.path, holder))
    for lock in locks:
        try:
            other = acquire(lock, holder, given.patience)
        except TimeoutError as error:
            sys.stderr.write(f"{error}; if no other run is active, delete the parameters {given.path}/lock*\n")
            return
        if other is not None:
            print_line(HELD if is_same_run(other, holder) else describe(other))
            return
    removal = removal_request(given.file)
    removal.unlink(missing_ok=True)
    print_line(HELD)
    with Path(os.devnull).open("w", encoding="ascii") as nowhere:
        for stream in (sys.stdout, sys.stderr):
            os.dup2(nowhere.fileno(), stream.fileno())
    has_ended = exit_waiter(given.pid)
    if len(locks) == 1:
        has_ended(None)
    elif reason := hold(locks[1], has_ended):
        _end_run(given.pid, has_ended, reason)
    else:
        locks[1].release(remove=removal.exists())
    removal.unlink(missing_ok=True)
    locks[0].release()


if __name__ == "__main__":
    main()
