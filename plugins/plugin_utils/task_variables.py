# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The variables of a task as plain values, each evaluated once."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleUndefinedVariable
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.template import Templar

from ..module_utils.settings.blanks import blank_problem, is_optional
from ..module_utils.software.planning import PlanError, Variables
from .plain_values import plain


class _Undefined(PlanError, KeyError):
    """A variable is not set, or its template names one that is not."""

    def __str__(self) -> str:
        return str(self.args[0])


class TaskVariables(Variables):
    """Reads a templar's variables. A setting that does not match its entry in `options` raises PlanError."""

    def __init__(self, templar: Templar, options: Mapping[str, Mapping[str, Any]]) -> None:
        self._templar, self._options = templar, options
        self._values: dict[str, Any] = {}

    def __getitem__(self, name: str) -> Any:
        if name not in self._values:
            if name not in self._templar.available_variables:
                raise _Undefined(f"{name} is not set, expected a value: set it for this host")
            try:
                value = plain(self._templar.template(self._templar.available_variables[name]))
            except AnsibleUndefinedVariable as error:
                raise _Undefined(f"{name} cannot be evaluated: {error.message}") from None
            self._values[name] = _converted(name, value, self._options[name]) if name in self._options else value
        return self._values[name]

    def __iter__(self) -> Iterator[str]:
        yield from self._templar.available_variables

    def __len__(self) -> int:
        return len(self._templar.available_variables)

    def define(self, **values: object) -> None:
        """Add the values to the templar's variables."""
        self._templar.available_variables = {**self._templar.available_variables, **values}

    def problems(self, skip: Collection[str] = ()) -> Iterator[str]:
        """Evaluate each option, and yield its error."""
        for name in (name for name in self._options if name not in skip):
            try:
                self.__getitem__(name)
            except PlanError as error:
                yield str(error)


class HostVariables(dict[str, Mapping[str, Any]]):
    """Caches `hostvars`, which otherwise collects all variables of a host on every access."""

    def __init__(self, hostvars: Mapping[str, Mapping[str, Any]]) -> None:
        super().__init__()
        self._hostvars = hostvars

    def __missing__(self, host: str) -> Mapping[str, Any]:
        if host not in self._hostvars:
            raise PlanError(f"{host} is not in the inventory, expected it there: correct the role's lists of hosts")
        return self.setdefault(host, self._hostvars[host])


def _converted(name: str, value: Any, spec: Mapping[str, Any]) -> Any:
    if value is None:
        if is_optional(name, spec):
            return ""
        raise PlanError(blank_problem(name, spec["type"]))
    if spec["type"] == "list" and isinstance(value, str):
        value = [item.strip() for item in value.split(",") if item.strip()]
    if spec["type"] == "int" and isinstance(value, float):  # a computed size, such as a third of the memory
        value = int(value)
    # A path may be on the host, so ~ must not be expanded here
    kind = "str" if spec["type"] == "path" else spec["type"]
    result = ArgumentSpecValidator({name: {**spec, "type": kind}}).validate({name: value})
    if result.error_messages:
        raise PlanError("; ".join(result.error_messages))
    return result.validated_parameters[name]
