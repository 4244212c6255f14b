# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs modules on the control node in a fork of the task's process, without packing them or starting Python."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from ansible.module_utils._internal._ansiballz import _loader
from ansible.module_utils.common.json import Direction, get_module_encoder
from ansible.plugins.action import ActionBase
from ansible.plugins.connection.local import Connection
from ansible.utils.display import Display

from .fork import can_fork, python_call, run_forked
from .patch import Patch, Replacement, checked

_HEAD = b"# A module that lambdafs.cluster.accelerator has not packed\n"
_PROGRAM = "from ansible.module_utils._internal._ansiballz import _loader\n_loader.run_module(**{!r})\n"
# A module that restarts in another Python needs its payload, and one with metadata may use another serialization
_NEEDS_PAYLOAD = ("respawn", "\nMETADATA")

display = Display()


def patch() -> Patch:
    """Replace the payload by a call of the installed module, and have the local connection run that in a fork."""
    configure = checked(ActionBase._configure_module, "self", "module_name", "module_args", "task_vars")
    execute = checked(Connection.exec_command, "self", "cmd", "in_data", "sudoable")
    checked(ActionBase._is_pipelining_enabled, "self", "module_style")
    checked(ActionBase._compute_environment_string, "self", "raw_environment_out")
    checked(_loader.run_module, "json_params", "profile", "module_fqn", "modlib_path", "extensions", "secrets")

    def configure_module(self: Any, module_name: str, module_args: Any, task_vars: Mapping[str, Any]) -> Any:
        if _runs_locally(self) and (module := _importable(self, module_name)):
            # The smallest module shows which interpreter and serialization Ansible would use
            built, _path = configure(self, "ansible.builtin.ping", {}, task_vars)
            environment: dict[str, Any] = {}
            self._compute_environment_string(environment)
            if can_fork(built.shebang.removeprefix("#!"), environment):
                name, path = module
                display.vvv(f"FORK {name}")
                return replace(built, b_module_data=_program(name, module_args, built.serialization_profile)), path
        return configure(self, module_name, module_args, task_vars)

    def exec_command(self: Any, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> Any:
        if in_data and in_data.startswith(_HEAD) and (call := python_call(cmd)):
            return run_forked(in_data, call[0], self.cwd or ".")
        return execute(self, cmd, in_data, sudoable)

    return Patch(
        [
            Replacement(ActionBase, "_configure_module", configure_module),
            Replacement(Connection, "exec_command", exec_command),
        ]
    )


def _runs_locally(action: Any) -> bool:
    """Whether the module would be piped into a local Python of the same user."""
    connection = action._connection
    return bool(
        isinstance(connection, Connection)
        and not connection.become
        and not action._task.async_val
        and action._is_pipelining_enabled("new")
    )


def _importable(action: Any, module_name: str) -> tuple[str, str] | None:
    """The Python name and the file of a module that can run without its payload."""
    found = action._shared_loader_obj.module_loader.find_plugin_with_context(
        module_name, ".py", collection_list=action._task.collections
    )
    # Actions such as copy call their module as ansible.legacy.NAME, which a user's own module can override
    collection, _dot, short_name = str(found.resolved_fqcn).rpartition(".")
    name = f"ansible.modules.{short_name}" if collection == "ansible.builtin" else str(found.plugin_resolved_name)
    if not found.resolved or not name.startswith(("ansible.modules.", "ansible_collections.")):
        return None
    source = Path(found.plugin_resolved_path).read_text(encoding="utf-8")
    return None if any(word in source for word in _NEEDS_PAYLOAD) else (name, found.plugin_resolved_path)


def _program(name: str, module_args: Any, profile: str) -> bytes:
    encoder = get_module_encoder(profile, Direction.CONTROLLER_TO_MODULE)
    parameters = json.dumps({"ANSIBLE_MODULE_ARGS": module_args}, cls=encoder).encode()
    call = {"json_params": parameters, "profile": profile, "module_fqn": name, "modlib_path": "", "extensions": {}}
    # A payload lists the secrets to mask. A fork inherits all that are registered, so none have to be added
    return _HEAD + _PROGRAM.format(call | {"secrets": frozenset()}).encode()
