# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The inputs of a role's plan, and the helpers that several plans share."""

from __future__ import annotations

import time
from abc import abstractmethod
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, TypedDict

from ..common.steps import is_forced
from ..common.tier_index import own_host
from ..settings.paths import local_source
from ..vms.fingerprints import differing_files
from .archive_names import archive_name


class PlanError(Exception):
    """A setting or the state of the host prevents the role from running."""


class Archive(TypedDict):
    """An archive, which unpacks into the directory `home` of the same `name`. An empty `source` means none."""

    source: str
    name: str
    home: str


class Variables(Mapping[str, Any]):
    """The variables of a task. Each is evaluated once, and a setting is converted to the type in its argument spec."""

    @abstractmethod
    def define(self, **values: object) -> None:
        """Set variables for the settings and templates that are evaluated afterwards."""

    @abstractmethod
    def problems(self, skip: Collection[str] = ()) -> Iterator[str]:
        """Yield a message for each invalid setting of the role."""


@dataclass(frozen=True)
class Host:
    """The host that is being planned. `host[name]` returns the value of a setting.

    Attributes:
        variables: the task's variables.
        hostvars: the variables of every host.
        inspect: runs a module of the collection on the host, given its name and options, and returns its result.
        lookup: Ansible's `lookup`.
        files: the task's argument `files`.
        inputs: the task's argument `inputs`.
        checks: the task's argument `check`.
    """

    variables: Variables
    hostvars: Mapping[str, Mapping[str, Any]]
    inspect: Callable[..., dict[str, Any]]
    lookup: Callable[..., Any]
    files: Mapping[str, Mapping[str, str]]
    inputs: Mapping[str, Any]
    checks: bool

    def __getitem__(self, name: str) -> Any:
        return self.variables[name]

    @property
    def name(self) -> str:
        """The host's name in the inventory."""
        return str(self["inventory_hostname"])

    @property
    def is_own_machine(self) -> bool:
        """Whether the host is one of the user's own machines."""
        return bool(own_host(self.hostvars.get(self.name, {})))

    def registered(self, names: Iterable[str], host: str = "") -> Iterator[Mapping[str, Any]]:
        """Yield the successful results that this host, or the given one, has registered under these names."""
        for result in filter(None, map((self.hostvars[host] if host else self.variables).get, names)):
            if not any(result.get(outcome) for outcome in ("failed", "skipped", "unreachable")):
                yield result

    def require(self, *problems: Iterable[str]) -> None:
        """Raise PlanError for any problem, if the task has set `check`."""
        if self.checks and (found := [text for some in problems for text in some if text]):
            raise PlanError("\n".join(found))

    def source(self, setting: str) -> str:
        """The URL, or the absolute path on the control node, that a setting names."""
        return local_source(self[setting])

    def archive(self, setting: str) -> Archive:
        """Describe the archive in a setting. It is unpacked below the directory in `SETTING_dir`."""
        source = self.source(setting)
        name = archive_name(source)
        return {"source": source, "name": name, "home": f"{self[f'{setting}_dir']}/{name}"}

    def owner(self, role: str, user_exists: bool) -> dict[str, str]:
        """The `owner` and `group` of a role's files. In check mode, its user does not exist yet on a new host."""
        if self["ansible_check_mode"] and not user_exists:
            return {"owner": "root", "group": "root"}
        return {"owner": self[f"{role}_user"], "group": self[f"{role}_group"]}

    def seconds_since(self, setting: str) -> float:
        """Return the seconds since the timestamp in a setting, or 0 if it is not set."""
        return time.time() - self[setting] if self[setting] else 0

    def resolved(self, keys: Mapping[str, Any], **computed: object) -> dict[str, Any]:
        """Replace each `{setting: NAME}` and `{computed: NAME}` among configuration keys with its value."""
        values = dict(keys)
        for key, source in keys.items():
            if isinstance(source, Mapping):
                values[key] = self[source["setting"]] if "setting" in source else computed[source["computed"]]
        return values

    def paths(self, *names: str) -> list[str]:
        """Return the destinations of these files, or of all files."""
        return [self.files[name]["path"] for name in names or self.files]

    def rendered(
        self, owner: Mapping[str, str] | None = None, skip: Collection[str] = (), **values: object
    ) -> list[dict[str, Any]]:
        """Return the entries for _vm_files. Directories get the `owner`; templates get `values` and `files`."""

        def entry(file: Mapping[str, str]) -> dict[str, Any]:
            if "template" in file:
                given = {"files": self.files, **values}
                content = self.lookup("ansible.builtin.template", file["template"], template_vars=given)
                return public_file(file["path"], content)
            if "copy" in file:
                return public_file(file["path"], self.lookup("ansible.builtin.file", file["copy"], rstrip=False))
            return {**file, **(owner if owner and file.get("state") == "directory" else {})}

        return [entry(file) for name, file in self.files.items() if name not in skip]


def public_file(path: str, content: str) -> dict[str, Any]:
    """Return an entry for _vm_files that describes a world-readable file."""
    return {"path": path, "content": content, "mode": "0644"}


def pending_files(files: Sequence[Mapping[str, Any]], server: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return all files if any of them differs from the host's `fingerprints`, otherwise none."""
    return list(files) if differing_files(files, server["fingerprints"]) or is_forced() else []
