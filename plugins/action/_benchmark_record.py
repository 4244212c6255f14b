# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._benchmark_record): no connection."""

from __future__ import annotations

import json
from itertools import chain
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.benchmark.collected import namenode_files
from ..module_utils.benchmark.evidence import Evidence
from ..module_utils.benchmark.manifest import benchmark_manifest
from ..module_utils.common.replacement import replace_file
from ..module_utils.diagnostics.log_redaction import redact_log
from ..plugin_utils.log_redactor import log_redactor
from ..plugin_utils.plain_values import plain
from ..plugin_utils.task_variables import HostVariables

_SPEC = {
    **{name: {"type": "path", "required": True} for name in ("path", "state_dir")},
    **{name: {"type": "dict", "required": True} for name in ("facts", "evidence", "cpu_tiers")},
    "max_failed_percent": {"type": "float", "required": True},
}


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Completes a run's directory. The manifest comes last and atomically, because it marks a run as ended."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        given = plain(self.validate_argument_spec(_SPEC)[1])
        directory, facts, evidence = Path(given["path"]), given["facts"], Evidence(**given["evidence"])
        redactor = log_redactor(self._templar, self._loader, given["state_dir"])
        for host, log in evidence.journal_logs.items():
            log.save(directory, host, redactor.values)
        for file in chain.from_iterable(namenode_files(directory).values()):
            redact_log(file, redactor)
        facts["plan"]["argv"] = redactor.values(facts["plan"]["argv"])
        hostvars = HostVariables(self._templar.available_variables["hostvars"])
        facts = evidence.completed(facts, directory, given["max_failed_percent"], given["cpu_tiers"], hostvars)
        manifest = json.dumps(benchmark_manifest(facts, hostvars), indent=4, sort_keys=True, default=str)
        replace_file(directory / "manifest.json", f"{manifest}\n".encode(), 0o644)
        for notice in evidence.notices(bool(facts["plan"]["done"])):
            Display().display(redactor.values(notice))
        outcome = {key: facts["outcome"][key] for key in ("phase", "problems")}
        return result | outcome | {"changed": True, "namenode_cache": facts["namenode_cache"]}
