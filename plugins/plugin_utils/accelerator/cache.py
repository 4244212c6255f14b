# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory in which the accelerator keeps compiled templates."""

from __future__ import annotations

import os
import shutil
import stat
from datetime import UTC, datetime
from pathlib import Path

import jinja2
from ansible import release

from .patch import Unavailable


def cache_directory() -> Path:
    """Create this month's directory for these versions of Ansible and Jinja, and remove those of other months.

    Raises:
        Unavailable: another user could put code there.
    """
    root = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache").absolute() / "lambdafs-accelerator"
    root.mkdir(mode=0o700, parents=True, exist_ok=True)
    found = root.stat()
    if found.st_uid != os.getuid() or found.st_mode & (stat.S_IWGRP | stat.S_IWOTH):
        raise Unavailable(f"other users can write to {root}, expected a private directory")
    month = root / f"{datetime.now(UTC):%Y-%m}"
    for other in root.glob("????-??"):
        if other != month:
            shutil.rmtree(other, ignore_errors=True)  # another run may be removing it too
    directory = month / f"core-{release.__version__}-jinja-{jinja2.__version__}"
    directory.mkdir(parents=True, exist_ok=True)
    return directory
