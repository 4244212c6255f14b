# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The parts of a host's settings that no output may show: those from Ansible Vault, and those that look secret."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError
from ansible.template import Templar
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx._secrets import Secret, leaves, marked
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._operator_settings import OperatorSettings
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.misplaced_settings import encrypted_names

# A shorter text is part of too many others
_SHORTEST = 4
_MASK = "********"


class Secrets:
    """Secret texts."""

    def __init__(self, values: Iterable[object] = ()) -> None:
        texts = {str(value).strip() for value in values if not isinstance(value, bool | None)}
        forms = {form for text in texts if len(text) >= _SHORTEST for form in (text, shlex.quote(text))}
        self._texts = sorted(forms, key=len, reverse=True)

    @classmethod
    def of(cls, names: Iterable[str], templar: Templar, loader: Any) -> Secrets:
        """Those in these settings of the templar's host, except in one that cannot be evaluated."""
        variables = templar.available_variables
        hidden = encrypted_names(loader, [*variables.get("ansible_inventory_sources", []), variables["playbook_dir"]])
        settings = OperatorSettings(variables, templar, (), hidden)
        found = []
        for name in filter(variables.__contains__, names):
            with suppress(AnsibleError):
                found += [leaf.value for leaf in leaves(marked(settings.portable(name))) if isinstance(leaf, Secret)]
        return cls(leaves(found))

    def are_in(self, value: Any) -> bool:
        """Whether a part of the value contains one."""
        return any(text in str(leaf) for text in self._texts for leaf in leaves(value))

    def masked(self, value: Any) -> Any:
        """A copy without them."""
        if isinstance(value, Mapping):
            return {key: self.masked(item) for key, item in value.items()}
        if isinstance(value, list):
            return [self.masked(item) for item in value]
        for text in self._texts if isinstance(value, str) else ():
            value = value.replace(text, _MASK)
        return value

    def marked(self, value: Any) -> Any:
        """A copy in which each entry for vm_files is `secret` if its content has one."""
        if isinstance(value, Mapping):
            if "path" in value and self.are_in(value.get("content", "")):
                return {**value, "secret": True}
            return {key: self.marked(item) for key, item in value.items()}
        return [self.marked(item) for item in value] if isinstance(value, list) else value
