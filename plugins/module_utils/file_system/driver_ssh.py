# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files with which a driver logs in to the other drivers and clients, except its private key."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path, PurePosixPath
from typing import Any, TypedDict

from ..common.tier_index import own_host
from ..software.planning import Host, public_file
from ..vms.known_hosts import vm_known_hosts

_PORT = 22
_MARKER = "# {mark} lambdafs.cluster"


class SshPlan(TypedDict):
    """A driver's SSH configuration. On other hosts, the lists and `ssh_block` are empty."""

    is_driver: bool
    peers: list[str]  # the addresses of the other hosts
    known_hosts: list[dict[str, Any]]  # for _vm_files
    ssh_config: list[dict[str, Any]]  # for _hadoop_config_info; on the user's own machines also for _vm_files
    ssh_block: dict[str, str]  # on AWS, the `text` and the `marker` of the block in the login user's configuration


def ssh_plan(host: Host) -> SshPlan:
    """Plan a driver's SSH files. Clients get none, since listing all peers on each would take quadratic time."""
    if host.name not in host["driver_vm_drivers"]:
        return {"is_driver": False, "peers": [], "known_hosts": [], "ssh_config": [], "ssh_block": {}}
    names = sorted({*host["driver_vm_drivers"], *host["driver_vm_clients"]} - {host.name})
    peers = [_login(name, host.hostvars[name], host["lambdafs_ssh_user"]) for name in names]
    identity = host.inputs["ssh_identity"]
    config, known_hosts = (str(PurePosixPath(identity).with_name(name)) for name in ("config", "known_hosts_lambdafs"))
    login = (
        f"    IdentityFile {identity}\n"
        f"    IdentityFile {identity}.earlier\n"
        "    IdentitiesOnly yes\n"
        f"    UserKnownHostsFile {known_hosts}\n"
        "    StrictHostKeyChecking yes\n"
    )
    owner = {"owner": host["lambdafs_ssh_user"], "group": host.inputs["ssh_group"]}
    addresses, block = [peer["address"] for peer in peers], {}
    if host.inputs["on_aws"]:
        text = f"Host {' '.join(addresses) or 'none.invalid'}\n    User {owner['owner']}\n{login}"
        block = {"text": f"{text}# What follows is for every host again\nHost *\n", "marker": _MARKER}
        marked = f"{_MARKER.format(mark='BEGIN')}\n{block['text']}{_MARKER.format(mark='END')}\n"
        file = {"path": config, "block": marked, "mode": "0600", **owner}
    else:
        hosts = "".join("Host {address}\n    User {user}\n    Port {port}\n".format(**peer) for peer in peers)
        file = public_file(config, f"{hosts}Host *\n{login}")
    known = Path(host.inputs["state_dir"], "known_hosts")
    keys = vm_known_hosts(known.read_text(encoding="utf-8") if known.exists() else "", peers)
    return {
        "is_driver": True,
        "peers": addresses,
        "known_hosts": [{**public_file(known_hosts, keys), **owner}],
        "ssh_config": [file],
        "ssh_block": block,
    }


def _login(name: str, variables: Mapping[str, Any], user: str) -> dict[str, Any]:
    """The `address`, `user` and `port` of a host, and its `id` and `addresses` in known_hosts files."""
    own = own_host(variables)
    address = str(variables.get("private_ip_address") or variables.get("ansible_host") or name)
    port = int(own.get("ssh_port", _PORT))
    names = {"id": variables.get("instance_id", ""), "addresses": [address if port == _PORT else f"[{address}]:{port}"]}
    return {"address": address, "user": own.get("user", user), "port": port, **names}
