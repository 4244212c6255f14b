# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Controller side of M(lambdafs.cluster._deployment_state)."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.aws.request_advice import request_advice
from ..module_utils.state import directory as state_directory
from ..module_utils.state import lock as state_lock
from ..module_utils.state.parameters import OUTLIVES_TEARDOWN, ParameterStore
from ..module_utils.state.sync import TooLong, digest, plan
from ..plugin_utils.obsolete_cache import remove_obsolete_cache

try:
    import boto3
    from botocore.exceptions import BotoCoreError, ClientError
except ImportError:
    pass  # preflight reports it


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Sync the state directory with the shared store, and lock out other runs."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Sync or delete the state, according to ``state``."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(
            {
                "state": {"type": "str", "choices": ["synced", "absent"], "default": "synced"},
                "directory": {"type": "path", "required": True},
                "store": {"type": "str", "choices": ["folder", "parameter_store"], "default": "folder"},
                "path": {"type": "str", "required": True},
                "region": {"type": "str", "required": True},
                "tags": {"type": "dict", "default": {}},
                "lock": {"type": "bool", "default": False},
            }
        )
        if not self._task.check_mode:
            remove_obsolete_cache()
        directory = Path(given["directory"])
        is_shared = given["store"] == "parameter_store"
        try:
            if given["lock"] and not self._task.check_mode:
                problem = _lock(directory, given["path"] if is_shared else "", given["region"])
                if problem:
                    return result | {"failed": True, "msg": problem}
            if not is_shared:
                return result | {"changed": False}
            client = boto3.client("ssm", region_name=given["region"])
            store = ParameterStore(client, given["path"], {str(k): str(v) for k, v in given["tags"].items()})
            if given["state"] == "absent":
                if not self._task.check_mode and directory.is_dir():
                    state_lock.removal_request(directory / "lock").touch()
                return result | self._remove(store)
            return result | self._sync(store, directory)
        except (BotoCoreError, ClientError) as error:
            advice = request_advice(error, "allow the ssm actions that docs/aws.md lists")
            found = f"Parameter Store request for {given['path']} failed: {error}"
            return result | {"failed": True, "msg": f"{found}; expected it to succeed: {advice}"}
        except TooLong as error:
            return result | {"failed": True, "msg": str(error)}

    def _remove(self, store: ParameterStore) -> dict[str, Any]:
        names = sorted(store.read().keys() - {OUTLIVES_TEARDOWN}) if self._task.check_mode else store.remove()
        return {"changed": bool(names), "removed": names}

    def _sync(self, store: ParameterStore, directory: Path) -> dict[str, Any]:
        """Fetch and send the files that differ. Check mode also fetches, because the run reads the files."""
        local, stored, agreed = state_directory.read(directory), store.read(), state_directory.agreed(directory)
        found = plan(local, stored, agreed)
        if found.torn:
            return {
                "failed": True,
                "msg": f"{', '.join(found.torn)} in {directory} and in Parameter Store differ, and both changed "
                "since the last sync; expected a change on one side only: delete whichever is wrong, the "
                "file or the parameter",
            }
        for name in found.fetch:
            state_directory.write(directory, name, stored[name])
        kept = dict(stored)
        for name in [] if self._task.check_mode else found.send:
            store.write(name, local[name], is_new=name not in stored)
            kept[name] = local[name]
        digests = {name: digest(content) for name, content in kept.items()}
        if digests != agreed:
            state_directory.agree(directory, digests)
        return {"changed": bool(found.send), "sent": found.send, "fetched": found.fetch}


def _refusal(holder: str) -> str:
    return f"this deployment is locked by another run: {holder}; expected one run at a time: wait for it to finish"


def _lock(directory: Path, path: str, region: str) -> str:
    """Start the process that holds the lock for this run. Return an error message, or an empty string."""
    # The parent of a task's process is the playbook run
    command = [sys.executable, state_lock.__file__, "--pid", str(os.getppid()), "--file", str(directory / "lock")]
    if path:
        command += ["--path", path, "--region", region]
    keeper = subprocess.Popen(
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        start_new_session=True,
    )
    if keeper.stdout is None or keeper.stderr is None:
        raise AssertionError("both are pipes")
    output = keeper.stdout.readline().strip()
    if not output:
        return f"Could not take the deployment's lock: {' '.join(keeper.stderr.read().split()[-50:])}"
    return "" if output == state_lock.HELD else _refusal(output)
