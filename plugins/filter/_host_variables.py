# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _host_variables."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _host_variables
version_added: 0.2.0
short_description: Select some variables of some hosts (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
  - It looks each host up once and templates only the selected variables.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: hostvars, names
options:
  _input:
    description: The hosts.
    type: list
    elements: str
    required: true
  hostvars:
    description: Ansible's C(hostvars).
    type: dict
    required: true
  names:
    description: The name of the variable for each key of the result.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ ansible_play_hosts | lambdafs.cluster._host_variables(hostvars, {'address': 'private_ip_address'}) }}"
"""

RETURN = r"""
_value:
  description: By host, the value for each key. It is V(null) if the host does not have the variable.
  type: dict
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any


def host_variables(
    hosts: Sequence[str], hostvars: Mapping[str, Mapping[str, Any]], names: Mapping[str, str]
) -> dict[str, dict[str, Any]]:
    """Return the selected variables by host, in the order of `hosts`."""
    variables = {host: hostvars[host] for host in hosts}
    return {host: {key: found.get(name) for key, name in names.items()} for host, found in variables.items()}


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name and function."""
        return {"_host_variables": host_variables}
