# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The control node's side of modules with the option `job`: it polls, prints progress, and reconnects."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any, TypeVar

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.common.polling import poll

_T = TypeVar("_T")
_RECONNECT_SECONDS = 300
_RECONNECT_INTERVAL = 8.0
_MAX_RECONNECTS = 20


class JobFailed(Exception):
    """Carries the result of a failed module."""

    def __init__(self, result: dict[str, Any]) -> None:
        super().__init__(result.get("msg"))
        self.result = result


class JobAction(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Runs the module of the task's name. An unreachable host is a failure, so that a rescue section handles it."""

    TRANSFERS_FILES = False
    _supports_async = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The result of perform(). A failure always has `msg`, which reveals it after `failed_when: false`."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        self._variables = task_vars or {}
        try:
            result |= self.perform()
        except JobFailed as failed:
            result |= failed.result
        if result.get("failed"):
            result.setdefault("msg", f"{self._task.action} could not be loaded by Python on {self._target}")
        return result

    def perform(self) -> dict[str, Any]:
        """The result of the task's module."""
        if not self._task.args.get("job"):
            return self.execute()
        return self.call(self._task.action.rpartition(".")[2], self._task.args)

    def execute(self) -> dict[str, Any]:
        """The result of one run of the task's module."""
        is_async = bool(self._task.async_val)
        return dict(self._execute_module(module_args=self.arguments(), task_vars=self._variables, wrap_async=is_async))

    def arguments(self) -> dict[str, Any]:
        """The arguments of that run."""
        return dict(self._task.args)

    def call(self, module: str, arguments: Mapping[str, Any]) -> dict[str, Any]:
        """The result of a module of the collection, when its job has ended.

        Raises:
            JobFailed: the module failed, or its host stays unreachable.
        """
        name = f"lambdafs.cluster.{module}"
        while True:
            result = self.reconnecting(lambda: self._execute_module(name, dict(arguments), task_vars=self._variables))
            if result.get("failed"):
                raise JobFailed(dict(result))
            if not result.get("running") or not arguments.get("wait", True):
                return dict(result)
            self.report(result["progress"] or "running")

    def report(self, progress: str) -> None:
        """Print a line of progress."""
        Display().display(f"{self._target}: {progress}")

    def reconnecting(self, action: Callable[[], _T]) -> _T:
        """The result of an action that can be repeated after a lost connection.

        Raises:
            JobFailed: the host stays unreachable.
        """
        for _attempt in range(_MAX_RECONNECTS):
            try:
                return action()
            except AnsibleConnectionFailure as error:
                self.report("connection lost, reconnecting")
                cause = str(error).strip()
            seconds = int(self._templar.template(self._variables.get("lambdafs_ssh_timeout", _RECONNECT_SECONDS)))
            if problem := poll(self._connection_problem, lambda found: not found, seconds, _RECONNECT_INTERVAL):
                raise self.lost(f"has been unreachable for {seconds} s ({problem})")
        raise self.lost(f"has lost the connection {_MAX_RECONNECTS} times ({cause})")

    def lost(self, found: str) -> JobFailed:
        """The failure of a task whose host cannot be reached."""
        advice = "check the VM and run again. The deployment's VMs are billed until playbooks/stop.yml stops them"
        return JobFailed({"failed": True, "msg": f"{self._target} {found}, expected SSH to work: {advice}"})

    def connect(self) -> None:
        """Raise AnsibleConnectionFailure unless the host can be reached."""
        self._connection.exec_command("true", sudoable=False)

    def _connection_problem(self) -> str:
        try:
            self.connect()
        except AnsibleConnectionFailure as error:
            return str(error).strip()
        return ""

    def cleanup(self, force: bool = False) -> None:
        """Remove the temporary directory, if the host can be reached."""
        with suppress(AnsibleConnectionFailure):
            super().cleanup(force)

    @property
    def _target(self) -> str:
        return str(self._task.delegate_to or self._variables["inventory_hostname"])
