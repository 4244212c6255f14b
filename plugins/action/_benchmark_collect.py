# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._benchmark_collect)."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure
from ansible.plugins.action import ActionBase

from ..module_utils.common.checksums import sha256_of
from ..module_utils.common.redaction import Redactor
from ..module_utils.diagnostics.log_redaction import redact_log
from ..plugin_utils.log_redactor import log_redactor

_OUTCOME = "outcome.json"


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Transfers the files that the module has listed, as the login user."""

    TRANSFERS_FILES = False
    _supports_check_mode = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars) | self._execute_module(task_vars=task_vars)
        if result.get("failed"):
            return result
        given = self._task.args
        directory, redactor = Path(given["dest"]), log_redactor(self._templar, self._loader, given["state_dir"])
        directory.mkdir(parents=True, exist_ok=True)
        for name, file in result["files"].items():
            target = self._fetch(file, directory, name)
            if name == _OUTCOME:
                result["outcome"] = _take_outcome(target, redactor)
            elif name in given["files"]:
                redact_log(target, redactor)
        with suppress(AnsibleConnectionFailure):  # the results are complete, and the next run removes the directory
            removal = self._execute_module(
                "lambdafs.cluster._benchmark_cleanup", {"path": given["path"]}, task_vars=task_vars
            )
            result |= {key: removal[key] for key in ("failed", "msg", "warnings") if removal.get(key)}
        return result

    def _fetch(self, file: Mapping[str, Any], directory: Path, name: str) -> Path:
        """Leave no file after a failure, because a part of a log still has its secrets."""
        target = directory / name
        if not target.resolve().is_relative_to(directory.resolve()):
            raise AnsibleActionFail(f"The VM names the file {name}, expected a relative path: check its Python")
        target.parent.mkdir(parents=True, exist_ok=True)
        is_intact = False
        try:
            self._connection.fetch_file(file["path"], str(target))
            is_intact = sha256_of(target) == file["sha256"]
        finally:
            if not is_intact:
                target.unlink(missing_ok=True)
        if not is_intact:
            raise AnsibleActionFail(
                f"The copy of {file['path']} differs from that file, expected an exact one: remove any output from"
                " ~/.bashrc on the VM, check the disks of both hosts, and run again"
            )
        return target


def _take_outcome(file: Path, redactor: Redactor) -> dict[str, Any]:
    """Read and delete the file. Its problems quote the leader's output."""
    outcome: dict[str, Any] = json.loads(file.read_bytes())
    file.unlink()
    return outcome | {key: redactor.values(outcome[key]) for key in ("problems", "properties") if key in outcome}
