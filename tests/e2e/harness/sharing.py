"""A lab that consecutive modules share, which saves a deployment. Each of them also passes alone."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from typing import Any


class Shared:
    """Holds at most one lab."""

    def __init__(self) -> None:
        self._stack = ExitStack()
        self._key: object = None
        self._lab: Any = None

    def get(self, key: object, start: Callable[[ExitStack], Any]) -> Any:
        """Return the lab of this key. `start` replaces any other, and leaves the removal of its own on the stack."""
        if key != self._key:
            self.close()
            self._lab, self._key = start(self._stack), key
        return self._lab

    def close(self) -> None:
        self._key = None
        self._stack.close()
