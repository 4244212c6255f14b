# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup of the connection variables that a delegated task would evaluate for the wrong host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _unbound_variables
short_description: Connection variables that are wrong in a delegated task (internal)
description:
  - This lookup is internal to the collection's roles and may change in any release.
  - Use it in C(loop). For other keywords and for arguments, Ansible adds the current connection to the variables.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _terms:
    description: The hosts to which tasks are delegated, besides the control node. Other names are skipped.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Print the problems
  ansible.builtin.debug:
    msg: "{{ item.problem }}"
  loop: "{{ query('lambdafs.cluster._unbound_variables', *groups['zookeeper']) }}"
"""

RETURN = r"""
_raw:
  description: The C(host), C(name), C(can_bind) and C(problem) of each variable. They contain no value.
  type: list
  elements: dict
"""

from dataclasses import asdict
from typing import Any

from ansible.plugins.lookup import LookupBase

from ..module_utils.settings.text import as_list
from ..plugin_utils.connection_variables import default_connection, unbound_connections, unbound_variables


class LookupModule(LookupBase):  # type: ignore[misc] # ansible-core has no types
    """Check the control node and the hosts, whatever the play and the limit are."""

    def run(self, terms: list[str], variables: Any = None, **options: Any) -> list[dict[str, Any]]:
        """Return the variables, and evaluate none of them."""
        hostvars = variables["hostvars"]
        hosts = {host: hostvars.raw_get(host) for host in ("localhost", *hostvars)}
        used = {host: hosts[host] for term in terms for host in as_list(str(term)) if host in hosts}
        own = hostvars.raw_get(variables["inventory_hostname"])
        of_play = {name: value for name, value in variables.items() if (name, value) not in own.items()}
        connection = default_connection()
        unbound = [
            *unbound_connections(used, of_play, connection),
            *unbound_variables(hosts, {"localhost", *used}, of_play, connection),
        ]
        return [asdict(one) | {"problem": one.problem} for one in unbound]
