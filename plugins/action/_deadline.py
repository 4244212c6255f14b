# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _deadline."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.deadline import heartbeat


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Runs the module, and starts the heartbeat."""

    TRANSFERS_FILES = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars) | self._execute_module(task_vars=task_vars)
        if "heartbeat" not in result:
            return result
        # The parent of a task's process is the playbook run
        options = {**result["heartbeat"], "pid": os.getppid(), "profile": self._task.args.get("profile") or ""}
        problem = _start_heartbeat(options)
        return result | {"failed": True, "msg": problem} if problem else result


def _start_heartbeat(options: Mapping[str, object]) -> str:
    """Return an error message, or an empty string."""
    collections = Path(heartbeat.__file__).parents[heartbeat.__name__.count(".")]
    path = os.pathsep.join(filter(None, (str(collections), os.environ.get("PYTHONPATH"))))
    process = subprocess.Popen(
        [sys.executable, "-P", "-m", heartbeat.__name__, *(f"--{name}={value}" for name, value in options.items())],
        env={**os.environ, "PYTHONPATH": path},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        start_new_session=True,
    )
    if process.stdout and process.stdout.readline().strip() == heartbeat.READY:
        return ""
    cause = process.communicate()[1].strip().rpartition("\n")[2]
    return (
        f"Could not start the process that moves the deadline during this run: {cause}; expected AWS credentials in "
        "the control node's environment or profile: provide them, or set lambdafs_stop_after=never"
    )
