"""Write through a ZooKeeper ensemble continuously, and count acknowledged writes that are missing.

`write` creates /writer/RUN/0000000000, /writer/RUN/0000000001, … and appends the path of each acknowledged znode to a
file, flushed before the next one begins. A write whose response was lost is unknown, not acknowledged: its number is
never used again. `check` reads the file and reports how many of its znodes the ensemble does not have.
"""

from __future__ import annotations

import argparse
import secrets
import signal
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from threading import Event
from typing import TYPE_CHECKING

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException, NodeExistsError, NoNodeError
from kazoo.handlers.threading import KazooTimeoutError
from kazoo.retry import KazooRetry

if TYPE_CHECKING:
    from types import FrameType

ROOT = "/writer"
SESSION_TIMEOUT = 10.0
WRITE_TIMEOUT = 5.0
PAUSE_AFTER_FAILURE = 0.2


def connect(hosts: str) -> KazooClient:
    """A client that reconnects indefinitely; raises KazooTimeoutError if it never connects."""
    client = KazooClient(hosts=hosts, timeout=SESSION_TIMEOUT, connection_retry=KazooRetry(max_tries=-1))
    client.start(timeout=60)
    return client


def write(client: KazooClient, acknowledged: Path, stop: Event, interval: float) -> tuple[int, int]:
    """Write until stopped.

    Args:
        client: a started client.
        acknowledged: file that gets one path per line.
        stop: set to stop writing.
        interval: seconds between two writes.

    Returns:
        How many writes were acknowledged, and how many are unknown.
    """
    parent = f"{ROOT}/{secrets.token_hex(4)}"
    client.retry(client.ensure_path, parent)
    known = unknown = 0
    with acknowledged.open("a", encoding="ascii") as log:
        while not stop.wait(interval):
            path = f"{parent}/{known + unknown:010d}"
            try:
                client.create_async(path).get(timeout=WRITE_TIMEOUT)
            except (KazooException, KazooTimeoutError) as error:
                if isinstance(error, NodeExistsError):
                    raise
                unknown += 1
                stop.wait(PAUSE_AFTER_FAILURE)
                continue
            known += 1
            log.write(f"{path}\n")
            log.flush()
    return known, unknown


def missing(client: KazooClient, paths: Sequence[str]) -> list[str]:
    """The given znodes that are missing from the ensemble."""
    client.sync(ROOT)
    present: set[str] = set()
    for parent in {path.rpartition("/")[0] for path in paths}:
        with suppress(NoNodeError):
            present.update(f"{parent}/{name}" for name in client.get_children(parent))
    return [path for path in paths if path not in present]


def run(arguments: argparse.Namespace) -> int:
    """Run the command; returns the exit status."""
    client = connect(arguments.hosts)
    try:
        if arguments.command == "check":
            paths = arguments.acknowledged.read_text(encoding="ascii").split()
            lost = missing(client, paths)
            print(f"{len(lost)} of {len(paths)} acknowledged writes missing")
            return 1 if lost else 0
        stop = Event()

        def finish(_signal: int, _frame: FrameType | None) -> None:
            stop.set()

        signal.signal(signal.SIGTERM, finish)
        signal.signal(signal.SIGINT, finish)
        known, unknown = write(client, arguments.acknowledged, stop, arguments.interval)
        print(f"{known} writes acknowledged, {unknown} unknown")
        return 0
    finally:
        client.stop()
        client.close()


def main() -> int:
    """Parse the command line."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("command", choices=["write", "check"])
    parser.add_argument("--hosts", required=True, help="host:port of the servers, separated by commas")
    parser.add_argument("--acknowledged", required=True, type=Path, help="file with the acknowledged znodes")
    parser.add_argument("--interval", type=float, default=0.01, help="seconds between two writes")
    return run(parser.parse_args())


if __name__ == "__main__":
    sys.exit(main())
