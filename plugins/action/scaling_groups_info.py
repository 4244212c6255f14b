# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster.scaling_groups_info)."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import OWNER_SPEC
from ansible_collections.lambdafs.cluster.plugins.module_utils.scaling.groups import listing
from ansible_collections.lambdafs.cluster.plugins.modules.scaling_groups_info import OPTIONS
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_action import AwsAction


class ActionModule(AwsAction):
    """Runs the module's logic in the controller process when possible."""

    argument_spec = OWNER_SPEC | OPTIONS

    def perform(self, task: Any) -> dict[str, Any]:
        return {"changed": False, **listing(task)}
