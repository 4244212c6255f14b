# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files with which a driver logs in to the other drivers and clients."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.known_hosts import vm_known_hosts

_PORT = 22


def driver_ssh_files(settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the private key and the known_hosts file, as the module vm_files takes them.

    Args:
        settings: `user`, `group`, `directory`, `identity` (the key's path), `private_key` (None in check mode before
            the first run), `known_hosts` (the control node's, by instance ID), and the `ids`, `addresses` and `hosts`
            of the other hosts. One of the user's own machines has its `user` and `ssh_port` in `hosts`.
    """
    owner = {"owner": settings["user"], "group": settings["group"]}
    files = []
    if settings["private_key"] is not None:
        key = {"path": settings["identity"], "content": settings["private_key"], "mode": "0600", "secret": True}
        files.append({**key, **owner})
    names = [address if port == _PORT else f"[{address}]:{port}" for address, _user, port in _logins(settings)]
    peers = [{"id": name, "addresses": [names[index]]} for index, name in enumerate(settings["ids"])]
    known_hosts = vm_known_hosts(settings["known_hosts"], peers)
    return [*files, {"path": _known_hosts_path(settings), "content": known_hosts, "mode": "0644", **owner}]


def driver_ssh_config(settings: Mapping[str, Any]) -> str:
    """Return a complete configuration for `ssh -F`, from the same settings."""
    hosts = [f"Host {address}\n    User {user}\n    Port {port}\n" for address, user, port in _logins(settings)]
    return "".join(hosts) + (
        "Host *\n"
        f"    IdentityFile {settings['identity']}\n"
        f"    IdentityFile {settings['identity']}.earlier\n"
        "    IdentitiesOnly yes\n"
        f"    UserKnownHostsFile {_known_hosts_path(settings)}\n"
        "    StrictHostKeyChecking yes\n"
    )


def _known_hosts_path(settings: Mapping[str, Any]) -> str:
    return f"{settings['directory']}/known_hosts_lambdafs"


def _logins(settings: Mapping[str, Any]) -> Iterator[tuple[str, str, int]]:
    """The address, user and port of each other host."""
    hosts = settings["hosts"]
    for index, address in enumerate(settings["addresses"]):
        yield address, hosts[index].get("user", settings["user"]), int(hosts[index].get("ssh_port", _PORT))
