# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._backup_set): no connection."""

from __future__ import annotations

import time
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.backup.catalog import read_catalog
from ..module_utils.backup.retention import last_keep, unknown_keep_warnings, with_predecessors
from ..module_utils.backup.s3 import S3Store
from ..module_utils.backup.secrets import require_secrets
from ..module_utils.backup.store import BackupError, Store
from ..module_utils.backup.writing import plan_backup, prune, seal
from ..plugin_utils.backup_action import STORE_SPEC, warn_of_damage, with_store

_SPEC = STORE_SPEC | {
    "state": {"type": "str", "choices": ["started", "sealed", "pruned", "cleaned", "closed"], "required": True},
    "name": {"type": "str", "default": ""},
    "prefix": {"type": "str", "default": ""},
    "state_dir": {"type": "path", "default": ""},
    "generated": {"type": "dict", "default": {}},
    "new": {"type": "dict"},
    "znodes": {"type": "int", "default": 0},
    "ndb": {"type": "dict", "default": {}},
    "parts": {"type": "list", "elements": "dict", "default": []},
    "accepts_collapse": {"type": "bool", "default": False},
    "keep": {"type": "str", "default": ""},
    "keep_days": {"type": "int", "default": 0},
}


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Start, seal or prune backups."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Perform the step that `state` selects."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        required = [("state", state, ["new"]) for state in ("sealed", "pruned")]
        _validation, given = self.validate_argument_spec(_SPEC, required_if=required)
        return result | with_store(given["store"], self._loader.get_basedir(), partial(self._perform, given))

    def _perform(self, given: Mapping[str, Any], store: Store) -> dict[str, Any]:
        state, cluster, is_dry = given["state"], given["store"]["cluster"], self._task.check_mode
        if not (given["keep"] or "0").isdecimal() or given["keep_days"] < 0:
            raise BackupError(
                f"backup_keep is '{given['keep']}' and backup_keep_days is {given['keep_days']}, expected whole"
                " numbers of 0 or more: correct them"
            )
        keep = int(given["keep"]) if given["keep"] else None
        if state == "closed":
            if isinstance(store, S3Store):
                store.remove_copies()
            return {"changed": False}
        if state == "started":
            backups = read_catalog(store)
            earlier = with_predecessors(backups, store.origin)
            require_secrets(Path(given["state_dir"]), given["generated"], earlier, cluster)
            new = plan_backup(backups, given["name"], given["prefix"], time.time())
            new["keep"] = last_keep(backups, cluster, store.origin) if keep is None else keep
            if not is_dry:
                store.clean()
                store.begin(new["name"])
            warn_of_damage(backups, store)
            for warning in unknown_keep_warnings(backups, cluster, store.origin) if keep is None else ():
                Display().warning(warning)
            return {"changed": True, "new": new | {"directory": str(store.work)}}
        if is_dry:
            return {"changed": False}
        if state == "cleaned":
            return {"changed": store.clean()}
        if state == "sealed":
            backup = seal(store, cluster, given["new"], given)
            return {"changed": True, "summary": f"{store.url}/{backup.name}: {backup.summary}"}
        removed = prune(store, cluster, given["new"]["name"], keep, given["keep_days"], time.time())
        lines = "".join(f"{store.url}/{name}\n" for name in removed)
        return {"changed": bool(removed), "removed": removed, "diff": {"before": lines, "after": ""}}
