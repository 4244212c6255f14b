# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup of a variable of the host that a task runs on, or is delegated to."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _bound_value
short_description: A variable as a task on its own host evaluates it (internal)
description:
  - This lookup is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _terms:
    description: The host and the name of its variable. The host is that of the task, or its delegate.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Print the address of node1
  ansible.builtin.debug:
    msg: "{{ lookup('lambdafs.cluster._bound_value', 'node1', 'ansible_host') }}"
  delegate_to: node1
"""

RETURN = r"""
_raw:
  description: The value, or nothing if it is C(omit).
  type: list
  elements: raw
"""

from typing import Any

from ansible.errors import AnsibleUndefinedVariable, AnsibleValueOmittedError
from ansible.plugins.lookup import LookupBase


class LookupModule(LookupBase):  # type: ignore[misc] # ansible-core has no types
    """Unlike `hostvars`, this also sees the variables of the play, its roles and the task."""

    def run(self, terms: list[str], variables: Any = None, **options: Any) -> list[Any]:
        """Return the value."""
        host, name = terms
        # Ansible evaluates some of a delegate's variables among those of the delegating host
        if variables["inventory_hostname"] != host:
            variables = next(iter(variables.get("ansible_delegated_vars", {}).values()), variables)
        own = {**variables, "inventory_hostname": host}
        templar = self._templar.copy_with_new_env(available_variables=own)
        try:
            return [templar.template(own[name])]
        except AnsibleValueOmittedError:
            return []
        except AnsibleUndefinedVariable:
            # The control node gets the variables of the group all, but has no entry in a table of the hosts' passwords
            if host == "localhost":
                return []
            raise
