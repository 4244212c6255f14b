#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_host_firewall
short_description: Internal. Close the deployment's ports on one of the user's own machines
description:
  - Manages the nftables table C(inet lambdafs), its file C(/etc/lambdafs/firewall.nft), the unit that loads it, and
    the unit that keeps servers from starting without it.
options:
  host:
    description: The name of the host in messages.
    type: str
    required: true
  state:
    description:
      - V(extended) only adds members and ports, and V(guests) admits the C(hosts) in O(table.members) for an hour
        without changing a file. Both skip a host that has no table of the deployment with this O(mark).
    type: str
    choices: [present, absent, extended, guests]
    required: true
  table:
    description: What the table admits and closes.
    type: dict
    default: {}
    suboptions:
      members:
        description: The IPv4 addresses and networks to admit, in the lists C(hosts), C(kubernetes) and C(operators).
        type: dict
        default: {}
      kept:
        description: The lists of O(table.members) that may be incomplete, so that no entry is removed from them.
        type: list
        elements: str
        default: []
      tcp:
        description: The TCP ports to close. Those of the exporters that the deployment has set up are added.
        type: list
        elements: int
        default: []
      shared:
        description: Further TCP ports, which stay open if a program of the host's owner listens on them.
        type: list
        elements: int
        default: []
      udp:
        description: The UDP ports to close.
        type: list
        elements: int
        default: []
      pods:
        description: The only TCP ports that the members in C(kubernetes) may connect to.
        type: list
        elements: int
        default: []
  unit:
    description: The content of C(lambdafs-firewall.service).
    type: str
    default: ""
  check_unit:
    description: The content of C(lambdafs-firewall-check.service).
    type: str
    default: ""
  servers:
    description: The units that O(check_unit) lists as C(RequiredBy).
    type: list
    elements: str
    default: []
  mark:
    description: The deployment's mark on its hosts.
    type: str
    default: ""
  on_error:
    description: What to do if the module fails or the host is unreachable.
    type: str
    choices: [fail, warn]
    default: fail
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   is_pending: Whether the task has changed the host, or in check mode would. `changed_when` does not affect it.
#   needs_package (if `state=present`): Whether nftables has to be installed first.
#   problems (if `state=present`): The connected clients that the host's first table would refuse.
#   drift (if `state=present`): How the firewall fell short of the options before this task, or why that is unknown.
#   refusals (if `state=present`): The addresses that the firewall has refused.

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.own_hosts.firewall_service import Firewall

_TABLE = {
    "members": {"type": "dict", "default": {}},
    "kept": {"type": "list", "elements": "str", "default": []},
    "tcp": {"type": "list", "elements": "int", "default": []},
    "shared": {"type": "list", "elements": "int", "default": []},
    "udp": {"type": "list", "elements": "int", "default": []},
    "pods": {"type": "list", "elements": "int", "default": []},
}
_SPEC: dict[str, dict[str, Any]] = {
    "host": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent", "extended", "guests"], "required": True},
    "table": {"type": "dict", "default": {}, "options": _TABLE},
    "unit": {"type": "str", "default": ""},
    "check_unit": {"type": "str", "default": ""},
    "servers": {"type": "list", "elements": "str", "default": []},
    "mark": {"type": "str", "default": ""},
    "on_error": {"type": "str", "choices": ["fail", "warn"], "default": "fail"},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=_SPEC, supports_check_mode=True)
    module.exit_json(**getattr(Firewall(module), module.params["state"])())


if __name__ == "__main__":
    main()
