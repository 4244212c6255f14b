# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _deployment_operation."""

from __future__ import annotations

from typing import Any

from ansible.utils.display import Display
from ansible_collections.lambdafs.cluster.plugins.module_utils.state._operation_record import record_operations
from ansible_collections.lambdafs.cluster.plugins.modules._deployment_operation import ARGUMENT_SPEC
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_action import AwsAction


class ActionModule(AwsAction):
    """Does the module's work in Ansible's own process where that is possible."""

    argument_spec = ARGUMENT_SPEC

    def perform(self, task: Any) -> dict[str, Any]:
        result = record_operations(task)
        for warning in result.pop("warnings", []):
            Display().warning(warning)
        return result
