# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the settings that the operator has set, in a form that gives the same values on another control node."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import Any

from ansible.parsing.vault import EncryptedString
from ansible.template import is_trusted_as_template

from ..module_utils.common.secret_parts import Secret, has_secret, has_secret_key, is_secret, leaves
from .plain_values import plain
from .template_references import OF_THIS_MACHINE, references, used_variables

_IMPLIED = "__lambdafs_implied"
"""The variable in which the inventory lists the defaults and the remembered sizing that it has set."""
_OF_ANY_RUN = {"groups", "group_names", "hostvars", "inventory_hostname", "omit"}
_DELIMITER = re.compile(r"\{(?=[{%#])")


class OperatorSettings:
    """The variables of the control node, without the defaults of roles."""

    def __init__(
        self, variables: Mapping[str, Any], templar: Any, shared: Collection[str], hidden: Collection[str]
    ) -> None:
        """`shared` are the settings that the other control node has too, and `hidden` the secret variables."""
        self._variables, self._templar, self._shared, self._hidden = variables, templar, shared, hidden
        raw = variables["hostvars"].raw_get(variables["inventory_hostname"])
        implied = raw.get(_IMPLIED, {})
        self.names = {name for name, value in raw.items() if name not in implied or implied[name] != value}

    def evaluated(self, name: str) -> Any:
        """The value on this machine.

        Raises:
            AnsibleError: its template fails.
        """
        return plain(self._templar.template(self._variables[name]))

    def portable(self, name: str) -> Any:
        """The value, in which templates stay that need nothing of this machine: they follow surveys and hosts.

        Each part that comes from Ansible Vault or looks secret is a Secret.

        Raises:
            AnsibleError: another template fails.
        """
        return self._portable(self._variables[name], name in self._hidden)

    def is_hidden(self, name: str, key: str | None = None) -> bool:
        """Whether the value of a variable, or of one of its items, uses Ansible Vault or a password."""
        value = self._variables.get(name)
        return name in self._hidden or self._reveals(value.get(key) if key and isinstance(value, Mapping) else value)

    def _reveals(self, value: Any) -> bool:
        used = used_variables(value, self._variables)
        raw = leaves([value, *map(self._variables.get, used)])
        return not used.isdisjoint(self._hidden) or any(isinstance(leaf, EncryptedString) for leaf in raw)

    def _portable(self, value: Any, in_secret_place: bool) -> Any:
        if isinstance(value, Mapping):
            return {
                plain(key): self._portable(item, in_secret_place or has_secret_key(value, key))
                for key, item in value.items()
            }
        if isinstance(value, (list, tuple)):
            return [self._portable(item, in_secret_place) for item in value]
        if self._stays(value) and not is_secret(value, in_secret_place):
            return plain(value)
        found = plain(self._templar.template(value))
        return Secret(found) if has_secret(found, in_secret_place or self._reveals(value)) else _escaped(found)

    def _stays(self, value: object) -> bool:
        used = references(value) - _OF_ANY_RUN - {*self._shared}
        return is_trusted_as_template(value) and not any(
            one in OF_THIS_MACHINE or one in self._variables for one in used
        )


def _escaped(value: Any) -> Any:
    """A value for an inventory, whose strings are templates."""
    if isinstance(value, dict):
        return {key: _escaped(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_escaped(item) for item in value]
    if isinstance(value, str):
        return _DELIMITER.sub("{{ '{' }}", value)
    return value if value is None or isinstance(value, (int, float)) else str(value)
