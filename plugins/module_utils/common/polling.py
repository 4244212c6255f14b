# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Waits for a condition, with a timeout."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")


def poll(read: Callable[[], T], done: Callable[[T], bool], timeout: float, interval: float = 1.0) -> T:
    """Call `read` until `done` accepts its result, or `timeout` seconds have passed.

    The pause between calls starts at a quarter of `interval` seconds and grows to `interval`. Returns the last result
    even on timeout; the caller checks it, because only the caller can report what was missing.
    """
    deadline = time.monotonic() + timeout
    pause = interval / 4
    while True:
        found = read()
        left = deadline - time.monotonic()
        if done(found) or left <= 0:
            return found
        time.sleep(min(pause, left))
        pause = min(pause * 1.5, interval)


def poll_problems(
    read: Callable[[], T], problems: Callable[[T], list[str]], timeout: float, interval: float
) -> tuple[T, list[str]]:
    """Call `read` until its result has no problems, or until the timeout; return the last result and its problems."""
    found = poll(read, lambda one: not problems(one), timeout, interval)
    return found, problems(found)
