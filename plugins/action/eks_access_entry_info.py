# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster.eks_access_entry_info)."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._aws_modules import snake_cased
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.access_entry import list_entries
from ansible_collections.lambdafs.cluster.plugins.modules.eks_access_entry_info import ARGUMENT_SPEC
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_action import AwsAction


class ActionModule(AwsAction):
    """Runs the module's logic in the controller process when possible."""

    argument_spec = ARGUMENT_SPEC

    def perform(self, task: Any) -> dict[str, Any]:
        return {"changed": False, "access_entries": [*map(snake_cased, list_entries(task.client("eks"), task.params))]}
