# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _own_host_info."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleError

from ..module_utils.common.failure_text import failure_text
from ..module_utils.own_hosts.access import BecomeFailure, python_problem, uses_hosts
from ..plugin_utils.tolerant_action import TolerantAction


class ActionModule(TolerantAction):
    """Returns a failure as `problem`: status.yml and backup.yml work while a host is unreachable."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Inspect the host as the login user, and then test the task's `become`."""
        host, scope = (task_vars or {})["inventory_hostname"], self._task.args["scope"]
        become = self._connection.become
        self._connection.set_become_plugin(None)
        result = super().run(tmp, task_vars)
        if "problem" in result:
            if not (problem := python_problem(host, result["problem"])):
                return result
            return result | (
                {"failed": True, "msg": problem} if scope["playbook"] == "site" else {"warnings": [problem]}
            )
        if not (become and uses_hosts(scope["playbook"], scope["tags"])):
            return result
        if not (text := self._become_error(become)):
            if result["occupied"] and not result["owner"]:
                result["occupied"] = self._occupied_for_root(become, result["occupied"], task_vars)
            return result
        failure = BecomeFailure(host, text, bool(become.get_option("become_pass")))
        if failure.ends_run(scope["playbook"], scope["tags"]):
            return {"changed": False, "failed": True, "msg": failure.message}
        return result | {"warnings": [failure.message]}

    def _occupied_for_root(self, become: Any, paths: list[str], task_vars: dict[str, Any] | None) -> list[str]:
        """Drop the paths that only look occupied, because the login cannot read a directory of a server's user."""
        self._connection.set_become_plugin(become)
        found = super().run(None, task_vars)
        self._connection.set_become_plugin(None)
        return [path for path in paths if path.startswith("~") or path in found.get("occupied", paths)]

    def _become_error(self, become: Any) -> str:
        """Why a command cannot run as root, or an empty string."""
        self._connection.set_become_plugin(become)
        # As for a module: with input, SSH provides no terminal
        done = (
            self._run_command("cat", b"\n") if self._connection.is_pipelining_enabled() else self._run_command("true")
        )
        self._connection.set_become_plugin(None)
        if done.get("rc") == 0:
            return ""
        return failure_text({"msg": done.get("msg") or done["stdout"].strip() or done["stderr"]}).rstrip(":")

    def _run_command(self, command: str, data: bytes | None = None) -> dict[str, Any]:
        try:
            return dict(self._low_level_execute_command(command, in_data=data))
        except AnsibleError as error:
            return {"msg": error.message}
