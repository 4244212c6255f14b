# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._transient_unit)."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleConnectionFailure

from ..plugin_utils.redacting_action import RedactingWaitAction


class ActionModule(RedactingWaitAction):
    """An unreachable host is a failure, so that an `always` section stops the programs on other hosts."""

    def perform(self) -> dict[str, Any]:
        """The result of the module. A start is not repeated, because the program may have run."""
        if not self.may_reconnect:
            return self.execute()
        if self._task.args.get("state") != "started":
            return self.reconnecting(self.execute)
        try:
            return self.execute()
        except AnsibleConnectionFailure as error:
            raise self.lost(f"lost the connection at the start of the program ({str(error).strip()})") from None
