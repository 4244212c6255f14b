"""Subnets for labs that run side by side, also in different processes."""

from __future__ import annotations

import fcntl
from collections.abc import Iterator
from contextlib import contextmanager
from ipaddress import IPv4Network
from pathlib import Path
from tempfile import gettempdir

from lab import preconditions


@contextmanager
def free_subnet() -> Iterator[str]:
    """A /16 that the machine does not use, reserved while the block runs."""
    for number in range(100, 200):
        subnet = IPv4Network(f"10.{number}.0.0/16")
        with Path(gettempdir(), f"lambdafs-subnet-{number}.lock").open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                continue
            if not preconditions.overlaps(subnet, preconditions.used_networks(None)):
                yield str(subnet)
                return
    raise AssertionError("10.100.0.0/16 to 10.199.0.0/16 are all in use, expected a free one: remove old labs")
