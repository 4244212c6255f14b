# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which guards have passed on which hosts in this run.

The records are files in the temporary directory that Ansible creates for each run and removes afterwards. Variables
would not be safe: a fact cache, the inventory or -e can set them.
"""

from __future__ import annotations

import shutil
from collections.abc import Iterable
from hashlib import sha256
from pathlib import Path

from ansible import constants


def _directory() -> Path:
    return Path(constants.DEFAULT_LOCAL_TMP) / "lambdafs-guards"


def _file(guard: str, host: str) -> Path:
    return _directory() / sha256(f"{guard}\0{host}".encode()).hexdigest()


def record(guard: str, host: str) -> None:
    """Record that the guard passed on the host."""
    _directory().mkdir(exist_ok=True)
    _file(guard, host).touch()


def missing(guard: str, hosts: Iterable[str]) -> list[str]:
    """The hosts on which the guard has not passed."""
    return sorted({host for host in hosts if not _file(guard, host).exists()})


def clear() -> None:
    """Discard all records."""
    if _directory().exists():
        shutil.rmtree(_directory())
