# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files with which a driver logs in to the other drivers and clients."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.known_hosts import vm_known_hosts


def driver_ssh_files(settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the private key and the known_hosts file, as the module vm_files takes them.

    Args:
        settings: `user`, `group`, `home`, `identity` (the key's path), `private_key` (None in check mode before the
            first run), `known_hosts` (the control node's, by instance ID), and the `ids` and `addresses` of the other
            hosts.
    """
    owner = {"owner": settings["user"], "group": settings["group"]}
    files = []
    if settings["private_key"] is not None:
        key = {"path": settings["identity"], "content": settings["private_key"], "mode": "0600", "secret": True}
        files.append({**key, **owner})
    addresses = settings["addresses"]
    peers = [{"id": name, "addresses": [addresses[index]]} for index, name in enumerate(settings["ids"])]
    known_hosts = vm_known_hosts(settings["known_hosts"], peers)
    path = f"{settings['home']}/.ssh/known_hosts_lambdafs"
    return [*files, {"path": path, "content": known_hosts, "mode": "0644", **owner}]
