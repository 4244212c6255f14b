# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Resolves the settings that name a path on the control node.

Ansible has no single rule. Tests such as `is file` start at the working directory and do not expand `~`, modules start
at the playbook's directory, and lookups search the role. Tasks therefore get only absolute paths.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

# A URL, Git's `host:repository`, or the keyword that discards a remembered source
_NOT_A_PATH = re.compile(r"[^/]+:|none$")


def local_path(value: object) -> str:
    """The absolute path with `~` and variables expanded, or an empty string if the value is blank.

    A relative path starts at the working directory.
    """
    text = "" if value is None else str(value).strip()
    if not text:
        return ""
    path = os.path.expanduser(os.path.expandvars(text))  # noqa: PTH111 - pathlib raises for an unknown user
    return os.path.normpath(Path(path).absolute())


def local_source(value: object) -> str:
    """Like `local_path`, for a setting that can also be a URL or `none`."""
    text = str(value).strip()
    return text if _NOT_A_PATH.match(text) else local_path(value)
