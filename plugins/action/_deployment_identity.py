# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _deployment_identity."""

from __future__ import annotations

import os
from typing import Any

from ansible.plugins.action import ActionBase

from ..plugin_utils.aws_environment import credentials_problem, is_region_from_config


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Checks the shell's AWS variables, because this is the first request of a run, and then runs the module."""

    TRANSFERS_FILES = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        arguments = dict(self._task.args)
        if arguments.get("on_aws", True):
            if "profile" not in arguments and (problem := credentials_problem(os.environ)):
                return {"failed": True, "msg": problem, "is_rejected": True}
            arguments.setdefault("region_from_config", is_region_from_config(task_vars or {}, os.environ))
        return result | dict(self._execute_module(module_args=arguments, task_vars=task_vars))
