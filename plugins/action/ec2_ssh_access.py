# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster.ec2_ssh_access)."""

from __future__ import annotations

from typing import Any

from ansible.utils.display import Display
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network._ssh_access import allow_ssh
from ansible_collections.lambdafs.cluster.plugins.modules.ec2_ssh_access import ARGUMENT_SPEC
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_action import AwsAction


class ActionModule(AwsAction):
    """Runs the module's logic in the controller process when possible."""

    argument_spec = ARGUMENT_SPEC

    def perform(self, task: Any) -> dict[str, Any]:
        return allow_ssh(task, Display().warning)
