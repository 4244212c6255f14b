# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _ssh_config."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.state.directory import write
from ..module_utils.vms.ssh_agent import configured_socket
from ..module_utils.vms.ssh_config import CONFIG_FILE, Access, Vm, ssh_config

_SPEC = {
    "directory": {"type": "path", "required": True},
    "connection": {"type": "str", "required": True},
    "user": {"type": "str", "required": True},
    "pinned": {"type": "bool", "required": True},
    **{name: {"type": "str", "default": ""} for name in ("bastion", "private_file", "public_file", "public_key")},
}


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Writes the SSH configuration for the inventory's VMs."""

    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """An unchanged result, with a warning if the file cannot be written: no playbook depends on it."""
        result: dict[str, Any] = super().run(tmp, task_vars) | {"changed": False}
        _validation, given = self.validate_argument_spec(_SPEC)
        vms = list(_vms(task_vars or {}, given))
        try:
            if vms and not self._task.check_mode:
                _store(vms, given)
        except OSError as error:
            result["warnings"] = [f"Could not write {CONFIG_FILE} ({error}), expected a writable lambdafs_state_dir"]
        return result


def _vms(variables: Mapping[str, Any], given: Mapping[str, Any]) -> Iterator[Vm]:
    for name in variables["groups"]["all"]:
        host = variables["hostvars"][name]
        if host.get("instance_id") and host.get("private_ip_address"):
            public = host.get("public_ip_address") if given["connection"] == "public" else ""
            user = host.get("lambdafs_ssh_user", given["user"])
            yield Vm(name, host["instance_id"], public or host["private_ip_address"], user)


def _store(vms: list[Vm], given: Mapping[str, Any]) -> None:
    directory, public_file = Path(given["directory"]), given["public_file"]
    if given["public_key"]:
        public_file = directory / f"{CONFIG_FILE}.pub"
        _update(public_file, f"{given['public_key'].strip()}\n")
    access = Access(
        known_hosts=str(directory / "known_hosts"),
        private_file=given["private_file"],
        public_file=str(public_file),
        is_pinned=given["pinned"],
        bastion=given["bastion"] if given["connection"] == "bastion" else "",
        agent=configured_socket(),
    )
    _update(directory / CONFIG_FILE, ssh_config(vms, access))


def _update(path: Path, text: str) -> None:
    if not path.is_file() or path.read_bytes() != text.encode():
        write(path.parent, path.name, text.encode())
