# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._ndb_start_wait)."""

from __future__ import annotations

from time import monotonic, time
from typing import Any

from ..module_utils.common.failure_text import failure_text
from ..module_utils.diagnostics.journal import journal_command, quote_journal
from ..module_utils.ndb.start_progress import StartProgress, last_error
from ..plugin_utils.job_action import JobAction, JobFailed

_SPEC = {
    "connectstring": {"type": "str", "required": True},
    "node_ids": {"type": "list", "elements": "int", "default": []},
    "timeout": {"type": "int", "default": 600},
    "data_mib": {"type": "int", "default": 0},
    "unit": {"type": "str"},
}
_REPORT_SECONDS = 15
_MAX_EXITS = 3
_JOURNAL_LINES = 2000
_ADVICE = "If it is only slow, raise ndb_datanode_start_timeout."


class ActionModule(JobAction):
    """Runs ndb_cluster_info until the nodes are started or stall."""

    def perform(self) -> dict[str, Any]:
        _validation, given = self.validate_argument_spec(_SPEC)
        arguments = {name: given[name] for name in ("connectstring", "node_ids")}
        arguments |= {"wait_for": "started", "generations": True, "timeout": min(given["timeout"], _REPORT_SECONDS)}
        progress = StartProgress(given["timeout"], given["data_mib"], monotonic())
        unit = "" if self._task.check_mode else given["unit"]
        earlier_exits = self._exits(unit) if unit else 0
        while True:
            try:
                return self.call("ndb_cluster_info", arguments)
            except JobFailed as failed:
                if "nodes" not in failed.result:
                    raise
                result = failed.result
            for phrase in progress.update(result["nodes"], monotonic()):
                self.report(phrase)
            if unit and (exits := self._exits(unit) - earlier_exits) >= _MAX_EXITS:
                found = f"The data node on {self._target} has exited {exits} times, expected it to start."
                return result | {"msg": f"{found} {self._last_lines(unit)}"}
            if progress.is_stalled(monotonic()):
                found = f"No data node has advanced for {progress.limit:.0f} s: {result['msg'].partition(' s: ')[2]}."
                has_exited = unit and self._exits(unit) > earlier_exits
                cause = self._last_error(unit) if has_exited else f"{_ADVICE} {self._last_lines(unit) if unit else ''}"
                return result | {"msg": f"{found} {cause}".rstrip()}

    def _exits(self, unit: str) -> int:
        return int(self._output("systemctl", "show", "--property=NRestarts", "--value", unit))

    def _last_error(self, unit: str) -> str:
        journal = self._output("journalctl", f"--unit={unit}", f"--lines={_JOURNAL_LINES}", "--output=cat")
        return f"journalctl -u {unit} reports: {last_error(journal)}."

    def _last_lines(self, unit: str) -> str:
        return f"{quote_journal(unit, self._output(*journal_command(unit)), time())}."

    def _output(self, *argv: str) -> str:
        result = self.reconnecting(
            lambda: self._execute_module("ansible.legacy.command", {"argv": list(argv)}, task_vars=self._variables)
        )
        if result.get("failed"):
            raise JobFailed({"failed": True, "msg": f"{' '.join(argv)} failed: {failure_text(result)}"})
        return str(result["stdout"])
