# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup of the two templates that bind a connection variable to its host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _binding
short_description: A template that binds a connection variable to its host (internal)
description:
  - This lookup is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _terms:
    description: The host and the name of its variable.
    type: list
    elements: str
    required: true
  copy:
    description:
      - The variable that has a copy of the host's template. With it, the result is a template that evaluates the copy
        for the host. Without it, the result is the host's template.
    type: str
"""

EXAMPLES = r"""
- name: Bind the address of node1
  ansible.builtin.set_fact:
    address: "{{ lookup('lambdafs.cluster._binding', 'node1', 'ansible_host') }}"
    ansible_host: "{{ lookup('lambdafs.cluster._binding', 'node1', 'ansible_host', copy='address') }}"
  delegate_to: node1
  delegate_facts: true
"""

RETURN = r"""
_raw:
  description: The template, unevaluated. For a host without C(ansible_connection), the default connection plugin.
  type: list
  elements: str
"""

import json
from typing import Any

from ansible.plugins.lookup import LookupBase
from ansible.template import trust_as_template

from ..plugin_utils.connection_variables import default_connection


class LookupModule(LookupBase):  # type: ignore[misc] # ansible-core has no types
    """Returns templates, so that no password is evaluated or stored, and a value follows a refreshed inventory."""

    def run(self, terms: list[str], variables: Any = None, **options: Any) -> list[str]:
        """Return the template."""
        host, name = terms
        template = variables["hostvars"].raw_get(host).get(name)
        if not template:
            return [default_connection()]
        if "copy" not in options:
            return [template]
        arguments = f"{json.dumps(host, ensure_ascii=False)}, '{options['copy']}'"
        return [trust_as_template(f"{{{{ query('lambdafs.cluster._bound_value', {arguments})[0] | default(omit) }}}}")]
