# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads a file as its user, because a home on NFS may deny root."""

from __future__ import annotations

import os
import pwd
import subprocess
from pathlib import Path

_TIMEOUT_SECONDS = 20


def read_in_home(account: pwd.struct_passwd, name: str) -> bytes:
    """The content of a file below the home; empty if it is missing or unreadable. Needs root."""
    groups = ",".join(map(str, os.getgrouplist(account.pw_name, account.pw_gid)))
    as_user = ["setpriv", f"--reuid={account.pw_uid}", f"--regid={account.pw_gid}", f"--groups={groups}"]
    command = [*as_user, "cat", "--", str(Path(account.pw_dir, name))]
    try:
        return subprocess.run(  # pylint: disable=ansible-bad-function
            command, capture_output=True, cwd="/", timeout=_TIMEOUT_SECONDS, check=False
        ).stdout
    except subprocess.TimeoutExpired:
        return b""
