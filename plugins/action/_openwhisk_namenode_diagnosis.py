# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _openwhisk_namenode_diagnosis."""

from __future__ import annotations

from ..plugin_utils.redacting_action import RedactingAction


class ActionModule(RedactingAction):
    """Tells the module which secrets to hide."""

    on_the_host = ("eks_openwhisk_namenode_jvm_options", "file_system_namenode_properties")
