"""The current user, as Hadoop determines it by default."""

from __future__ import annotations

import os
import pwd


def current_user() -> str:
    """The name in HADOOP_USER_NAME, else the system's."""
    return os.environ.get("HADOOP_USER_NAME") or pwd.getpwuid(os.geteuid()).pw_name
