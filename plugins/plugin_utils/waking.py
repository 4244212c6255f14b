# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Has Ansible sleep until a task's result arrives, where it would look for one again and again.

Its pause is `internal_poll_interval`, and a ten-thousandth of a second while all forks are busy: a short one takes a
processor from the tasks, a long one delays each of them.
"""

from __future__ import annotations

import functools
import threading
import time
from collections import deque
from types import SimpleNamespace
from typing import Any

from ansible.plugins import strategy

PAUSE = 0.01
"""Seconds after which Ansible looks without a result too: for forks that have ended, and for those that died."""

_arrived = threading.Event()


class _Results(deque[Any]):
    """Where Ansible's thread for results leaves them."""

    def append(self, result: Any) -> None:
        super().append(result)
        _arrived.set()


def _sleep(seconds: float) -> None:
    _arrived.wait(max(seconds, PAUSE))
    _arrived.clear()


@functools.cache  # once a process, however many inventories it reads
def wake_on_results() -> None:
    """Put both in place, for the strategies that are made from now on."""
    vars(strategy).update(deque=_Results, time=SimpleNamespace(**{**vars(time), "sleep": _sleep}))
