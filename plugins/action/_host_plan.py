# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _host_plan."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.template import Templar, trust_as_template

from ..module_utils.common.redaction import Redactor
from ..module_utils.file_system import driver_plan, driver_software
from ..module_utils.ndb import common_plan, datanode_plan, mgmd_plan, sql_plan
from ..module_utils.software.planning import Host, PlanError
from ..module_utils.zookeeper import host_plan as _zookeeper_plan
from ..plugin_utils.blank_settings import blank_settings
from ..plugin_utils.plain_values import plain
from ..plugin_utils.role_options import ROLES, options_of
from ..plugin_utils.secret_values import secrets_in
from ..plugin_utils.task_variables import HostVariables, TaskVariables

# Each plan's function, and the roles whose settings it reads
PLANS: dict[str, tuple[Callable[[Host], Mapping[str, Any]], list[str]]] = {
    "driver_vm": (driver_plan.host_plan, ["driver_vm"]),
    "driver_vm_record": (driver_software.record_plan, ["driver_vm"]),
    "driver_vm_software": (driver_software.software_plan, ["driver_vm"]),
    "driver_vm_sources": (driver_software.sources_plan, ["driver_vm"]),
    "ndb_common": (common_plan.host_plan, ["ndb_common"]),
    "ndb_datanode": (datanode_plan.host_plan, ["ndb_common", "ndb_datanode"]),
    "ndb_mgmd": (mgmd_plan.host_plan, ["ndb_common", "ndb_mgmd"]),
    "ndb_sql": (sql_plan.host_plan, ["ndb_common", "ndb_sql"]),
    "zookeeper": (_zookeeper_plan.host_plan, ["zookeeper"]),
}
# The part of a plan that describes the host. It evaluates no setting that only the files need
STATES: dict[str, Callable[[Host], Mapping[str, Any]]] = {
    "ndb_datanode": datanode_plan.host_state,
    "ndb_sql": sql_plan.host_state,
    "zookeeper": _zookeeper_plan.host_state,
}
_SPEC = {
    "name": {"type": "str", "required": True, "choices": list(PLANS)},
    "check": {"type": "bool", "default": False},
    "files": {"type": "dict", "default": {}},
    "inputs": {"type": "dict", "default": {}},
    "render": {"type": "bool", "default": True},
}
# These keys of a module's result repeat its options and its message
_REPEATED = ("invocation", "exception")


class _ModuleFailed(Exception):
    """An inspection has failed. The argument is the module's result."""


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Evaluates the settings of a role, inspects the host, and returns what the role has to do there."""

    TRANSFERS_FILES = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the plan and the inspection's warnings. Ansible registers the result, but does not display it."""
        result: dict[str, Any] = super().run(tmp, task_vars) | {"changed": False, "warnings": []}
        given = plain(self.validate_argument_spec(_SPEC)[1])
        name, templar = given["name"], self._templar.copy_with_new_env()  # a plan may define variables

        def failure(found: Mapping[str, Any]) -> dict[str, Any]:
            # No plan reads a password, and its default may generate it
            settings = [setting for setting, spec in _options(name).items() if not spec.get("no_log")]
            return result | dict(Redactor(secrets_in(templar, self._loader, settings)).values(found))

        def inspect(module: str, /, **options: Any) -> dict[str, Any]:
            found = dict(self._execute_module(module, options, task_vars=task_vars))
            result["warnings"] += found.pop("warnings", [])
            result.update({key: found.pop(key) for key in ("ansible_facts", "deprecations") if key in found})
            found = {key: value for key, value in found.items() if key not in _REPEATED and not key.startswith("_")}
            if found.get("failed"):
                raise _ModuleFailed(found)
            return found

        try:
            plan = planned(templar, inspect, given)
        except PlanError as error:
            return failure({"failed": True, "msg": str(error)})
        except _ModuleFailed as failed:
            return failure(failed.args[0])
        return result | plan | {"_ansible_no_log": True}


def planned(templar: Templar, inspect: Callable[..., dict[str, Any]], given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the plan for the templar's host, given the task's arguments.

    Raises:
        PlanError: a setting is invalid, or the host cannot run the role.
    """
    name = given["name"]
    variables, hostvars = TaskVariables(templar, _options(name)), HostVariables(templar.available_variables["hostvars"])
    host = Host(
        variables, hostvars, inspect, partial(_lookup, templar), given["files"], given["inputs"], given["check"]
    )
    if host.checks:
        host.require(blank_settings(templar.available_variables).values())
    return dict(PLANS[name][0](host) if given["render"] else STATES[name](host))


def _options(name: str) -> dict[str, Any]:
    specs = (options_of(ROLES / role / "meta/argument_specs.yml") for role in PLANS[name][1])
    return {key: spec for one in specs for key, spec in one.items()}


def _lookup(templar: Templar, plugin: str, term: str, **options: Any) -> Any:
    given = {"plugin": plugin, "term": term, "options": options}
    call = trust_as_template("lookup(_call.plugin, _call.term, **_call.options)")
    return plain(templar.evaluate_expression(call, local_variables={"_call": given}))
