# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _whisk_namenode_probe."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.plugin_utils._wait_action import WaitAction


class ActionModule(WaitAction):
    """Runs the module again after a lost connection."""
