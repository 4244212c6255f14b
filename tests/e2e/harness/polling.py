"""Polls in the background while a test does something else."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager


@contextmanager
def polling(poll: Callable[[], object], interval: float) -> Iterator[None]:
    """Call `poll` every `interval` seconds in a thread while the block runs."""
    ended = threading.Event()

    def repeat() -> None:
        while not ended.wait(interval):
            poll()

    thread = threading.Thread(target=repeat)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()
