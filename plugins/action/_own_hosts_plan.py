# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _own_hosts_plan."""

from __future__ import annotations

from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.lambdafs.cluster.plugins.action.validate_settings import plain
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._inspection import OWNER_FILE
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._listing import listing
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._plan import Plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._record import HOSTS_FILE, read_record
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._settings import defaults, fixed_settings
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._given_settings import given

_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "directory": {"type": "path", "required": True},
    "settings": {"type": "dict", "required": True},
    "found": {"type": "dict", "required": True},
}


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Derives from the user's own machines what AWS's inventory and listings provide."""

    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars) | {"changed": False}
        options = plain(self.validate_argument_spec(_SPEC)[1])
        hostvars, groups = (task_vars or {})["hostvars"], plain((task_vars or {})["groups"])
        directory = Path(options["directory"])
        try:
            recorded = read_record(directory)
        except ValueError as error:
            return result | {"failed": True, "msg": str(error)}
        found = {name: one["found"] for name, one in options["found"].items() if name in options["settings"]}
        plan = Plan(options["cluster_name"], groups, recorded, found, options["settings"])
        known_hosts = "".join(f"{name} {key}\n" for name, host in sorted(plan.hosts.items()) for key in host.host_keys)
        return result | {
            "hosts": {name: asdict(host) for name, host in plan.hosts.items()},
            "settings": {name: _settings(plan, hostvars, name) for name in options["found"]},
            "listing": listing(plan),
            "problems": sorted(plan.problems()),
            "unreachable_hosts": [f"{name} is unreachable: {reason}" for name, reason in plan.unreachable.items()],
            "undeployed": plan.undeployed,
            "unmarked": plan.unmarked,
            "exposure": list(plan.exposure_warnings()),
            "mark": {"path": OWNER_FILE, "content": f"{plan.owner}\n"},
            "record": {"path": str(directory / HOSTS_FILE), "content": replace(recorded, hosts=plan.hosts).text},
            "known_hosts": {"path": str(directory / "known_hosts"), "content": known_hosts},
        }


def _settings(plan: Plan, hostvars: Any, name: str) -> dict[str, Any]:
    """The settings that one host, or the control node, gets as facts."""
    memory = [host.memory_mb for host in plan.hosts.values() if "ndb_datanode" in host.indexes]
    host = plan.hosts.get(name)
    read = {*defaults({}, memory, host), "lambdafs_kubeconfig", "eks_openwhisk_storage_class"}
    login = {"lambdafs_ssh_user": host.user} if host else {}
    return fixed_settings(plan.groups) | login | defaults(given(hostvars, name, read), memory, host)
