# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stands before Ansible's own action `normal`, which runs modules, and spares those that are forked their packing.

Ansible packs a module with all that it imports, as for another machine. A fork of its own process has that already.
A module that is packed gets a few lines by which the Python of its VM compiles each file once.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from ansible.module_utils.common.json import Direction, get_module_encoder
from ansible.plugins.loader import action_loader
from ansible.utils.display import Display
from ansible_collections.lambdafs.cluster.plugins.connection.forked import Connection

display = Display()

# How the loader names a module that comes with Ansible, and where Python has it
_BUILTIN = ("ansible_collections.ansible.builtin.plugins.modules.", "ansible.modules.")
# What Ansible's own package around a module ends with
_CALL = """
from ansible.module_utils._internal._ansiballz import _loader
_loader.run_module(json_params={arguments!r}, profile={profile!r}, module_fqn={name!r}, modlib_path="", extensions={{}})
"""
# Python compiles a file of a zip archive to learn its name, and again to run it: a quarter of a short module's time
_MAIN = b'\nif __name__ == "__main__":\n'
_COMPILE_ONCE = b"""
import functools, zipimport
if hasattr(zipimport, "_get_module_code"):
    zipimport._get_module_code = functools.lru_cache(None)(zipimport._get_module_code)
"""


class ActionModule(action_loader.get("ansible.builtin.normal", class_only=True)):  # type: ignore[misc] # no types
    """Ansible's own action, less the packing where nothing has to be sent."""

    def _configure_module(
        self, module_name: str, module_args: dict[str, Any], task_vars: Mapping[str, Any]
    ) -> tuple[Any, str]:
        found = self._shared_loader_obj.module_loader.find_plugin_with_context(
            module_name, ".py", collection_list=self._task.collections
        )
        name = str(found.plugin_resolved_name).replace(*_BUILTIN)
        known = found.resolved and name.startswith(("ansible.modules.", "ansible_collections."))
        if not known or not self._is_forked(task_vars) or _respawns(found.plugin_resolved_path):
            built, path = super()._configure_module(module_name, module_args, task_vars)
            if built.module_style == "new":
                built = replace(built, b_module_data=built.b_module_data.replace(_MAIN, _COMPILE_ONCE + _MAIN, 1))
            return built, path
        # Of the smallest module all is taken but the program
        built, _path = super()._configure_module("ansible.builtin.ping", {}, task_vars)
        profile = built.serialization_profile
        encoder = get_module_encoder(profile, Direction.CONTROLLER_TO_MODULE)
        arguments = json.dumps({"ANSIBLE_MODULE_ARGS": module_args}, cls=encoder).encode()
        display.vvv(f"NOT PACKED {name}")
        program = _CALL.format(arguments=arguments, profile=profile, name=name)
        return replace(built, b_module_data=program.encode()), found.plugin_resolved_path

    def _is_forked(self, task_vars: Mapping[str, Any]) -> bool:
        """Whether the connection will run the module in a fork of this process."""
        if not isinstance(self._connection, Connection) or self._connection.become or self._task.async_val:
            return False
        if not self._is_pipelining_enabled("new"):  # as with ANSIBLE_KEEP_REMOTE_FILES
            return False
        host = self._task.delegate_to
        own = task_vars["ansible_delegated_vars"][host] if host else task_vars
        python = self._templar.template(own.get("ansible_python_interpreter", sys.executable))
        return bool(os.path.realpath(python) == os.path.realpath(sys.executable))


def _respawns(path: str) -> bool:
    """Whether a module may go on in another Python, which needs the packed one."""
    return "respawn" in Path(path).read_text(encoding="utf-8")
