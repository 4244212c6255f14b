# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _own_hosts_plan."""

from __future__ import annotations

from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.own_hosts.connections import connection_tests, port_problems
from ..module_utils.own_hosts.datanode_size import datanode_memory_mb
from ..module_utils.own_hosts.down import down_tiers, needed_tiers, without
from ..module_utils.own_hosts.firewall_plan import firewall_plan, firewall_setting_problems
from ..module_utils.own_hosts.listing import listing
from ..module_utils.own_hosts.logins import login_problems
from ..module_utils.own_hosts.network import parse_subnet
from ..module_utils.own_hosts.plan import Plan
from ..module_utils.own_hosts.record import HOSTS_FILE, Record, read_record
from ..module_utils.own_hosts.settings import defaults, fixed_settings
from ..module_utils.vms.installed import HEADER, OWNER_FILE, RECORD_FILE
from ..plugin_utils.given_settings import given, setting_defaults
from ..plugin_utils.plain_values import plain

_LABEL = "eks_openwhisk_invoker_label"
_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "playbook": {"type": "str", "required": True},
    "tags": {"type": "list", "elements": "str", "default": []},
    "subnet": {"type": "str", "default": ""},
    "confirm_new_hosts": {"type": "str", "default": ""},
    "confirm_new_login": {"type": "str", "default": ""},
    "has_firewall": {"type": "bool", "default": True},
    "operator_cidrs": {"type": "list", "elements": "str", "default": []},
    "directory": {"type": "path", "required": True},
    "settings": {"type": "dict", "required": True},
    "found": {"type": "dict", "required": True},
}


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Computes the facts about the user's own machines that the inventory and the API provide on AWS."""

    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars) | {"changed": False}
        options = plain(self.validate_argument_spec(_SPEC)[1])
        hostvars, groups = (task_vars or {})["hostvars"], plain((task_vars or {})["groups"])
        directory = Path(options["directory"])
        try:
            recorded, subnet = read_record(directory), parse_subnet(options["subnet"])
        except ValueError as error:
            return result | {"failed": True, "msg": str(error)}
        found = {name: one["found"] for name, one in options["found"].items() if name in options["settings"]}
        cluster, playbook = options["cluster_name"], options["playbook"]
        is_confirmed = playbook == "site" and options["confirm_new_hosts"].strip() == cluster
        plan = Plan(cluster, groups, recorded, found, options["settings"], subnet, is_confirmed)
        system = given(hostvars, "localhost", ["benchmark_system"]).get("benchmark_system", "lambdafs")
        down = down_tiers(plan, needed_tiers(playbook, options["tags"], str(system)))
        used = without(plan, down)
        uses_firewall = options["has_firewall"] and playbook in ("site", "status", "verify")
        problems = sorted(
            [
                *([*plan.other_machines_problems()] or used.problems()),
                *login_problems(used, playbook, options["confirm_new_login"]),
                *port_problems(used),
                *(firewall_setting_problems(plan, options["operator_cidrs"]) if uses_firewall else []),
                *([] if playbook == "backup" else plan.move_problems()),
            ]
        )
        replicas = (
            _number(hostvars, "localhost", "lambdafs_ndb_replicas") or setting_defaults()["lambdafs_ndb_replicas"]
        )
        memory_mb = datanode_memory_mb(plan, replicas)
        given_mb = _number(hostvars, groups["ndb_mgmd"][0], "ndb_mgmd_datanode_memory_mb")
        record = Record(recorded.id, plan.recorded_hosts, given_mb or memory_mb, plan.known.generation)
        known_hosts = "".join(
            f"{name} {key}\n" for name, host in sorted(record.hosts.items()) for key in host.host_keys
        )
        label = (setting_defaults() | given(hostvars, "localhost", [_LABEL]))[_LABEL]
        return result | {
            "hosts": {name: asdict(host) for name, host in plan.hosts.items()},
            "settings": {name: _settings(plan, hostvars, name, memory_mb) for name in options["found"]},
            "listing": listing(plan),
            "problems": problems,
            "connections": connection_tests(plan) if playbook == "site" and not problems else {},
            "firewall": firewall_plan(plan),
            "invoker_label": label,
            "origin": plan.origin,
            "absent": plan.absent,
            "unreachable_hosts": [f"{name} is unreachable: {reason}" for name, reason in plan.unreachable.items()],
            "undeployed": [name for name in plan.undeployed if name not in down],
            "down": down,
            "used": list(used.running_tiers),
            "unmarked": plan.unmarked,
            "exposure": list(plan.exposure_warnings()),
            "mark": {"path": OWNER_FILE, "content": f"{plan.owner}\n"},
            "record": {"path": str(directory / HOSTS_FILE), "content": record.text},
            # New hosts are recorded only after they are marked, so that an interrupted run can be repeated
            "identity": {
                "path": str(directory / HOSTS_FILE),
                "content": (plan.known if plan.known.hosts else replace(record, hosts={})).text,
            },
            "removal": {"path": str(directory / HOSTS_FILE), "content": replace(recorded, is_being_removed=True).text},
            "installed": {"path": RECORD_FILE, "content": HEADER},
            "to_mark": plan.to_mark,
            "marks": plan.marks,
            "proven": plan.proven,
            "unproven_servers": plan.unproven_servers,
            "missing": plan.missing,
            "known_hosts": {"path": str(directory / "known_hosts"), "content": known_hosts},
        }


def _number(hostvars: Any, host: str, name: str) -> int:
    """Return a setting as a number, or 0 if it is missing or invalid. Preflight reports an invalid one."""
    text = str(given(hostvars, host, [name]).get(name, "")).strip()
    return int(text) if text.isdecimal() else 0


def _settings(plan: Plan, hostvars: Any, name: str, memory: int) -> dict[str, Any]:
    """The settings that one host, or the control node, gets as facts."""
    host = plan.hosts.get(name)
    read = {*defaults({}, memory, host), "lambdafs_kubeconfig"}
    login = {"lambdafs_ssh_user": host.user} if host else {}
    return fixed_settings(plan.groups) | login | defaults(given(hostvars, name, read), memory, host)
