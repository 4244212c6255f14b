"""Templates and variables of roles, as Ansible renders them."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lambdafs.cluster.plugins.action._host_plan import PLANS, planned
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import _wanted
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.plain_values import plain

from tests.repository import ROOT
from tests.unit.roles.inspections import inspection

PLAN_ACTION = "lambdafs.cluster._host_plan"


@cache
def _loaded(path: Path) -> Any:
    return DataLoader().load_from_file(str(path), trusted_as_template=True) if path.exists() else {}


@cache
def task_of_plan(name: str, render: bool = True) -> dict[str, Any]:
    """The task with which a role computes this plan."""
    files = sorted((ROOT / "roles" / PLANS[name][1][-1]).glob("tasks/*.yml"))
    tasks = (task for file in files for task in _loaded(file) if PLAN_ACTION in task)
    return next(
        one for one in tasks if (one[PLAN_ACTION]["name"], one[PLAN_ACTION].get("render", True)) == (name, render)
    )


class Roles:
    """The defaults and variables of roles, plus those of a play."""

    def __init__(self, *names: str, **given: Any) -> None:
        self._loader = DataLoader()
        self.variables: dict[str, Any] = {}
        self.inspections: list[tuple[str, dict[str, Any]]] = []
        for kind in ("defaults", "vars"):
            for name in names:
                self.variables |= _loaded(ROOT / "roles" / name / kind / "main.yml")
        self.variables["playbook_dir"] = str(ROOT / "playbooks")
        self.variables |= {"ansible_managed": "Ansible managed", "ansible_check_mode": False, **given}

    def value(self, expression: str) -> Any:
        """Evaluate an expression."""
        return Templar(loader=self._loader, variables=self.variables).template(
            trust_as_template("{{ " + expression + " }}")
        )

    def plan(
        self, name: str, found: dict[str, Any] | None = None, *, check: bool = False, render: bool = True
    ) -> dict[str, Any]:
        """Register a plan, as the role's task does. The host differs from a deployed one in what is `found`."""

        def inspect(module: str, /, **given: Any) -> dict[str, Any]:
            self.inspections.append((module, given))
            return inspection(module, given) | (found or {})

        role = str(ROOT / "roles" / PLANS[name][1][-1])
        variables = {"role_path": role, "ansible_search_path": [role], **self.variables}
        templar, task = Templar(self._loader, variables), task_of_plan(name, render)
        given = {"files": {}, "inputs": {}, **plain(templar.template(task[PLAN_ACTION]))}
        self.variables[task["register"]] = plan = planned(templar, inspect, given | {"check": check, "render": render})
        return plan

    def deployed(self, name: str, found: dict[str, Any] | None = None) -> dict[str, Any]:
        """The plan of the phase preflight on a host that has the files of an earlier plan."""
        fingerprints = {file["path"]: _wanted(file) for file in self.plan(name, found)["files"]}
        self.inspections.clear()
        return self.plan(name, {"fingerprints": fingerprints, **(found or {})}, check=True)

    def render(self, role: str, template: str) -> str:
        """The text of a template."""
        text = (ROOT / "roles" / role / "templates" / template).read_text(encoding="utf-8")
        return str(Templar(loader=self._loader, variables=self.variables).template(trust_as_template(text)))


SERVERS = {"zookeeper": ["zk-0", "zk-1", "zk-2"], "ndb_mgmd": ["mgm-0"], "ndb_datanode": ["data-0", "data-1"]}


def on_server(role: str, host: str = "", groups: dict[str, list[str]] = SERVERS, **given: Any) -> Roles:
    """A role on a server of a small deployment, by default on the first of its tier."""
    names = [name for group in groups.values() for name in group]
    hostvars = {
        name: {"lambdafs_index": name[-1], "private_ip_address": f"10.0.0.{number}"}
        for number, name in enumerate(names, 1)
    }
    host = host or groups.get(role, groups["ndb_mgmd"])[0]
    inventory = {"inventory_hostname": host, "groups": groups, "hostvars": hostvars, "lambdafs_ndb_password": "secret"}
    return Roles("settings", "ndb_common", role, **inventory | given)


def content_of(plan: dict[str, Any], name: str) -> str:
    """What a plan writes to the file of this name."""
    (text,) = (file["content"] for file in plan["files"] if file["path"].endswith(f"/{name}"))
    return text
