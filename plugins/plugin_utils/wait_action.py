# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The control node's side of modules that can take minutes on a VM, and are safe to run again."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleConnectionFailure

from .job_action import JobAction, JobFailed


class WaitAction(JobAction):
    """Runs the module again after a lost connection. The first run may still be going on the VM.

    A host that does not answer at the start, or cannot be reconnected to, is unreachable as in any other task.
    """

    def perform(self) -> dict[str, Any]:
        """The result of the task's module."""
        if not self.may_reconnect:
            return self.execute()
        self.connect()
        try:
            return self.reconnecting(self.execute)
        except JobFailed as failed:
            raise AnsibleConnectionFailure(str(failed)) from None

    @property
    def may_reconnect(self) -> bool:
        """Whether the task needs its host's answer, over a connection that can be lost."""
        return not (self._task.ignore_unreachable or self._task.async_val or self._connection.transport == "local")
