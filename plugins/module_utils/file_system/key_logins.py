# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the logins of a host whose homes may have the deployment's entries."""

from __future__ import annotations

import pwd
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from ..vms.user_files import read_in_home
from .home_ssh import was_added_for


def key_logins(recorded: Sequence[str], keys: Sequence[str], passwd: Path = Path("/etc/passwd")) -> list[str]:
    """The recorded logins that still exist, and the local ones that have the deployment's line for one of the keys.

    Releases up to 0.8.0 recorded only the last login. A directory service is not searched, since it may have thousands.
    """
    rows = (line.split(":") for line in passwd.read_text(encoding="utf-8", errors="replace").splitlines())
    local = [row[0] for row in rows if not row[-1].endswith(("/nologin", "/false"))]
    found = []
    for name in dict.fromkeys([*recorded, *local]):
        with suppress(KeyError):
            account = pwd.getpwnam(name)
            if name in recorded or any(
                was_added_for(line, keys) for line in read_in_home(account, ".ssh/authorized_keys").splitlines()
            ):
                found.append(name)
    return found
