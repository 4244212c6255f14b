# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster.hadoop_config)."""

from __future__ import annotations

from ..plugin_utils.redacting_action import RedactingAction


class ActionModule(RedactingAction):
    """Tells the module which secrets to hide. A diff also shows the properties that the task does not set."""

    on_the_host = ("driver_vm_properties",)
