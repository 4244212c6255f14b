# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _own_host_ports."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.plugin_utils._tolerant_action import TolerantAction


class ActionModule(TolerantAction):
    """Returns a failure as `problem`, so that the other hosts still close their ports."""
