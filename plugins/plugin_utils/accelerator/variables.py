# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Prepares only the variables that a template reads. Ansible wraps all of a task's variables for every template."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ansible._internal._templating import _jinja_bits as bits
from ansible._internal._templating import _lazy_containers as lazy

from .patch import Patch, Replacement, checked


def patch() -> Patch:
    """Replace each plain dictionary among the layers of a template's context."""
    flatten = checked(bits._flatten_and_lazify_vars, "mapping")
    checked(lazy._AnsibleLazyTemplateMixin._try_create, "item")
    checked(lazy._LazyValue, "value")

    def layers(mapping: Mapping[str, Any]) -> Iterable[Mapping[str, Any]]:
        if isinstance(mapping, _Variables):  # of an enclosing context
            return (mapping,)
        # Ansible's lazy dictionary is a subclass
        if type(mapping) is dict and mapping:  # pylint: disable=unidiomatic-typecheck
            return (_Variables(mapping),)
        return flatten(mapping)  # type: ignore[no-any-return] # ansible-core has no types

    return Patch([Replacement(bits, "_flatten_and_lazify_vars", layers)])


class _Variables(Mapping[str, Any]):
    """Adds a variable to Ansible's lazy dictionary when it is first read, which renders it and keeps the result."""

    def __init__(self, variables: dict[str, Any]) -> None:
        self._all = variables.copy()
        self._read = lazy._AnsibleLazyTemplateMixin._try_create({})

    def __getitem__(self, name: str) -> Any:
        if name not in self._read:
            self._read[name] = lazy._LazyValue(self._all[name])
        return self._read[name]

    def __contains__(self, name: object) -> bool:
        return name in self._all

    def __iter__(self) -> Iterator[str]:
        return iter(self._all)

    def __len__(self) -> int:
        return len(self._all)
