# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster.ndb_schema): reads the scripts and passes them to the module."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail

from ..module_utils.common.advice import file_advice
from ..plugin_utils.wait_action import WaitAction

SCRIPTS = Path(__file__).resolve().parents[2] / "sql_scripts"
KINDS = (".sql", ".sql.template")


def read_directory(folder: Path) -> list[dict[str, str]]:
    """Names and contents of the scripts in a directory, sorted by name.

    Raises:
        AnsibleActionFail: the directory is unreadable or contains no script.
    """
    try:
        paths = sorted(path for path in folder.iterdir() if path.name.endswith(KINDS))
        files = [{"name": path.name, "content": path.read_text(encoding="utf-8")} for path in paths]
    except OSError as error:
        advice = file_advice(error, "correct 'scripts'")
        raise AnsibleActionFail(f"the scripts in {folder} cannot be read: {error.strerror}; {advice}") from error
    if not files:
        raise AnsibleActionFail(f"{folder} contains no SQL script, expected V, B and template files; correct 'scripts'")
    return files


class ActionModule(WaitAction):
    """Run the task's module with the contents of the scripts."""

    _supports_async = False

    def execute(self) -> dict[str, Any]:
        """The module's result.

        Raises:
            AnsibleActionFail: the scripts cannot be read.
        """
        given = dict(self._task.args)
        directory = given.pop("scripts", None)
        given["files"] = read_directory(Path(directory).expanduser() if directory else SCRIPTS)
        name = f"lambdafs.cluster.{self._task.action.rpartition('.')[2]}"
        return dict(self._execute_module(module_name=name, module_args=given, task_vars=self._variables))
