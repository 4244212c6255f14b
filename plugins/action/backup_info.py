# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster.backup_info): no connection."""

from __future__ import annotations

import time
from collections.abc import Mapping
from functools import partial
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.backup.catalog import choose, describe, describe_newest, read_catalog, shares
from ..module_utils.backup.manifest import verify
from ..module_utils.backup.store import BackupError, DirectoryStore, Store
from ..plugin_utils.backup_action import STORE_SPEC, warn_of_damage, with_store

_SPEC = STORE_SPEC | {
    "query": {"type": "str", "choices": ["list", "verify", "open"], "default": "list"},
    "name": {"type": "str", "default": ""},
    "data_nodes": {"type": "list", "elements": "dict", "default": []},
}


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """List backups, or check one."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(_SPEC)
        found = with_store(given["store"], self._loader.get_basedir(), partial(_inspect, given))
        return result | {"changed": False} | found


def _inspect(given: Mapping[str, Any], store: Store) -> dict[str, Any]:
    cluster, backups = given["store"]["cluster"], read_catalog(store)
    if given["query"] == "list":
        return {
            "lines": [f"{len(backups)} backups in {store.url}", *describe(backups, cluster)],
            "newest": describe_newest(backups, cluster, store.url, store.origin, time.time()),
        }
    backup = choose(backups, given["name"], cluster, store.url, store.origin, to_restore=given["query"] == "open")
    found: dict[str, Any] = {"name": backup.name, "summary": f"{store.url}/{backup.name}: {backup.summary}"}
    warn_of_damage(backups, store)
    if given["query"] == "verify":
        _require_intact(store, verify(store, backup, list(backup.files)), backup.name)
        return found
    # The data nodes verify the parts that they receive
    small = sorted(path for path in backup.files if "/" not in path)
    directory = store.local(backup.name, small)
    _require_intact(store, verify(DirectoryStore(directory.parent), backup, small), backup.name)
    return found | {
        "directory": str(directory),
        "files": small,
        "format": backup.format,
        "znodes": backup.znodes,
        "ndb": dict(backup.ndb),
        "shares": shares(backup, given["data_nodes"]),
    }


def _require_intact(store: Store, damage: str, name: str) -> None:
    if damage:
        raise BackupError(
            f"{store.url}/{name} is damaged ({damage}), expected a complete backup: choose another with -e "
            "backup_name=NAME"
        )
