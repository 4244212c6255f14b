# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the plan of a role is computed from, and the parts that several plans share."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePosixPath
from typing import Any, TypedDict

from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._paths import local_source
from ansible_collections.lambdafs.cluster.plugins.module_utils.software._archive_names import archive_name
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import differing_files


class PlanError(Exception):
    """Why the role must not go on."""


class Archive(TypedDict):
    """An archive, which unpacks into the directory `home` of the same `name`. An empty `source` means none."""

    source: str
    name: str
    home: str


@dataclass(frozen=True)
class Host:
    """A host of the play. `host[name]` is the value of a variable, and of a setting in the type of its argument spec.

    Attributes:
        variables: those of the task. Each is evaluated once, when it is first read.
        hostvars: those of every host.
        inspect: runs a module of the collection on the host, given its name and options, and returns its result.
        lookup: Ansible's `lookup`.
        knowing: given a part of this plan, the same host with variables that see it as the registered one.
        checks: whether the plan rejects what cannot work, as in the phase preflight.
        reuses: whether an earlier inspection in this run may stand in for a new one.
    """

    variables: Mapping[str, Any]
    hostvars: Mapping[str, Mapping[str, Any]]
    inspect: Callable[..., dict[str, Any]]
    lookup: Callable[..., Any]
    knowing: Callable[[Mapping[str, Any]], Host]
    checks: bool = False
    reuses: bool = False

    def __getitem__(self, name: str) -> Any:
        return self.variables[name]

    @property
    def name(self) -> str:
        """Its name in the inventory."""
        return str(self["inventory_hostname"])

    def plan_of(self, role: str, host: str = "") -> Mapping[str, Any]:
        """The latest plan of a role for this or another host, which is registered as `_ROLE_plan`; empty if none."""
        plan = (self.hostvars[host] if host else self.variables).get(f"_{role}_plan", {})
        return {} if any(plan.get(outcome) for outcome in ("failed", "skipped", "unreachable")) else plan

    def require(self, *problems: Iterable[str]) -> None:
        """Raise PlanError if this plan checks and there is a problem."""
        if self.checks and (found := [text for some in problems for text in some if text]):
            raise PlanError("\n".join(found))

    def source(self, setting: str) -> str:
        """The URL, or the absolute path on the control node, that a setting names."""
        return local_source(self[setting], self["playbook_dir"])

    def archive(self, setting: str) -> Archive:
        """The archive that a setting names, below the directory in the setting `SETTING_dir`."""
        source = self.source(setting)
        name = archive_name(source)
        return {"source": source, "name": name, "home": f"{self[f'{setting}_dir']}/{name}"}

    def owner(self, role: str, user_exists: bool) -> dict[str, str]:
        """The `owner` and `group` of a role's files. In check mode, its user does not exist yet on a new host."""
        if self["ansible_check_mode"] and not user_exists:
            return {"owner": "root", "group": "root"}
        return {"owner": self[f"{role}_user"], "group": self[f"{role}_group"]}

    def seconds_since(self, setting: str) -> float:
        """The age of the time in a setting; 0 if it is not set."""
        return time.time() - self[setting] if self[setting] else 0

    def rendered(self, path: str, /, **values: object) -> dict[str, Any]:
        """An entry for vm_files from the role's template that is named after the path."""
        name = f"{PurePosixPath(path).name}.j2"
        return public_file(path, self.lookup("ansible.builtin.template", name, template_vars=values))

    def copied(self, path: str) -> dict[str, Any]:
        """An entry for vm_files from the role's file of the same name."""
        return public_file(path, self.lookup("ansible.builtin.file", PurePosixPath(path).name, rstrip=False))


def public_file(path: str, content: str) -> dict[str, Any]:
    """An entry for vm_files that everybody may read."""
    return {"path": path, "content": content, "mode": "0644"}


def pending_files(files: Sequence[Mapping[str, Any]], server: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """All of the files if one differs from the `fingerprints` of the host, otherwise none."""
    return list(files) if differing_files(files, server["fingerprints"]) else []
