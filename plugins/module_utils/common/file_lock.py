# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Exclusive locks on files and directories."""

from __future__ import annotations

import fcntl
import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from typing import TYPE_CHECKING

from .polling import poll

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

_TURN_SECONDS = 3600


def try_lock(descriptor: int) -> bool:
    """Lock an open file unless another process has, and return whether it is locked now."""
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


@contextmanager
def one_at_a_time(module: AnsibleModule, path: str | None) -> Iterator[None]:
    """Wait for an earlier run of the module, which outlives a lost SSH connection.

    Args:
        module: fails if the earlier run does not end.
        path: a file or directory that both runs use. If it cannot be opened, that is left to the module to report.
    """
    with ExitStack() as stack:
        with suppress(OSError):
            descriptor = os.open(path or "", os.O_RDONLY)
            stack.callback(os.close, descriptor)
            if not poll(lambda: try_lock(descriptor), bool, _TURN_SECONDS):
                module.fail_json(
                    msg=f"an earlier run still holds a lock on {path} after {_TURN_SECONDS} s, expected it to have "
                    "ended: find its process with lslocks, stop it, and run again"
                )
        yield
