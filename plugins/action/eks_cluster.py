# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster.eks_cluster)."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._aws_modules import STATE_SPEC, TAG_SPEC
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.cluster import ensure_cluster
from ansible_collections.lambdafs.cluster.plugins.modules.eks_cluster import ARGUMENT_SPEC, REQUIRED_IF
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_action import AwsAction


class ActionModule(AwsAction):
    """Runs the module's logic in the controller process when possible."""

    argument_spec = ARGUMENT_SPEC | STATE_SPEC | TAG_SPEC
    required_if = REQUIRED_IF

    def perform(self, task: Any) -> dict[str, Any]:
        return ensure_cluster(task.client("eks"), task.params, task.check_mode).as_dict("cluster")
