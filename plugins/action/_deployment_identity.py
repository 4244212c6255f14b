# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _deployment_identity."""

from __future__ import annotations

import os
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.state._identity_check import check_identity
from ansible_collections.lambdafs.cluster.plugins.modules._deployment_identity import ARGUMENT_SPEC
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._aws_environment import (
    credentials_problem,
    is_region_from_config,
)
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_action import AwsAction


class ActionModule(AwsAction):
    """Checks the shell's AWS variables, because this is the first request of a run, and then runs the module."""

    argument_spec = ARGUMENT_SPEC

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        arguments = self._task.args
        if not arguments.get("on_aws", True):
            return super().run(tmp, task_vars)
        if "profile" not in arguments and (problem := credentials_problem(os.environ)):
            return {"failed": True, "msg": problem, "is_rejected": True}
        arguments.setdefault("region_from_config", is_region_from_config(task_vars or {}, os.environ))
        return super().run(tmp, task_vars)

    def perform(self, task: Any) -> dict[str, Any]:
        return check_identity(task)
