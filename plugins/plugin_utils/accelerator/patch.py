# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a patch consists of, and the self-check of what it replaces."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any


class Unavailable(Exception):
    """The accelerator cannot be used; the text says why."""


@dataclass(frozen=True)
class Replacement:
    """A new value for an attribute of a class, module or object."""

    owner: Any
    name: str
    value: Any


@dataclass(frozen=True)
class Patch:
    """One speed-up. Creating it changes nothing in Ansible.

    replacements: are in place while tasks of this collection run.
    before_fork: is called in Ansible's main process with the action of each such task.
    """

    replacements: Sequence[Replacement] = ()
    before_fork: Callable[[str], None] = lambda _action: None


def checked(function: Callable[..., Any], *expected: str) -> Callable[..., Any]:
    """Return the function if it takes all expected parameters and requires no others.

    Raises:
        Unavailable: its signature is another.
    """
    signature = inspect.signature(function)
    try:
        signature.bind(**dict.fromkeys(expected))
    except TypeError:
        raise Unavailable(f"found {function.__qualname__}{signature}, expected ({', '.join(expected)})") from None
    return function
