# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _eks_wait."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._readiness import await_readiness
from ansible_collections.lambdafs.cluster.plugins.modules._eks_wait import ARGUMENT_SPEC
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_action import AwsAction


class ActionModule(AwsAction):
    """Runs the module's logic in the controller process when possible."""

    argument_spec = ARGUMENT_SPEC

    def perform(self, task: Any) -> dict[str, Any]:
        return await_readiness(task)
