# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files with which a driver calls OpenWhisk's API."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import PurePosixPath
from typing import Any


def openwhisk_client_files(settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the files as the module _vm_files takes them.

    Args:
        settings: `ca_file` (where the certificates are stored), `certificate`, `old_certificate` (trusted too during a
            rotation, otherwise empty), `user`, `group`, `home` and `wskprops`. `certificate` and `wskprops` are None
            while they are unknown, as in check mode before the first run.
    """
    ca_file = settings["ca_file"]
    files: list[dict[str, Any]] = [{"path": str(PurePosixPath(ca_file).parent), "state": "directory", "mode": "0755"}]
    if settings["certificate"] is not None:
        trusted = settings["certificate"] + settings["old_certificate"]
        files.append({"path": ca_file, "content": trusted, "mode": "0644"})
    if settings["wskprops"] is not None:
        private = {"mode": "0600", "secret": True, "owner": settings["user"], "group": settings["group"]}
        files.append({"path": f"{settings['home']}/.wskprops", "content": settings["wskprops"], **private})
    return files
