# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _teardown_losses_info."""

from __future__ import annotations

from typing import Any

from ..module_utils.ndb.schema.scripts import read_scripts
from ..module_utils.teardown_losses.tables import without_own_tables
from ..plugin_utils.tolerant_action import TolerantAction
from .ndb_schema import SCRIPTS, read_directory


class ActionModule(TolerantAction):
    """Drops the tables that the schema's scripts create, which only the control node has."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        found = super().run(tmp, task_vars)
        if "problem" in found:
            return found
        scripts = read_scripts({file["name"]: file["content"] for file in read_directory(SCRIPTS)})
        return {"changed": False} | without_own_tables(found, scripts, self._task.args["databases"])
