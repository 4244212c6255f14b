# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster.deployment_sizing)."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing._record import record_sizing
from ansible_collections.lambdafs.cluster.plugins.modules.deployment_sizing import ARGUMENT_SPEC
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_action import AwsAction


class ActionModule(AwsAction):
    """Does the module's work in Ansible's own process where that is possible."""

    argument_spec = ARGUMENT_SPEC

    def perform(self, task: Any) -> dict[str, Any]:
        return record_sizing(task)
