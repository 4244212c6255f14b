#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_host_ports
short_description: Internal. Test the connections between the user's own machines
description:
  - Runs as the login user, and writes no file. An unreachable host is a result, not a failure.
options:
  state:
    description:
      - V(listening) accepts connections on O(ports) in a background process, for two minutes at most.
      - V(connected) connects to O(targets).
      - V(closed) ends the background process.
    type: str
    choices: [listening, connected, closed]
    required: true
  address:
    description: The host's address in the cluster.
    type: str
    required: true
  ports:
    description: The TCP ports to listen on.
    type: list
    elements: int
    default: []
  targets:
    description: The C(host), C(address) and C(port) of each connection to test.
    type: list
    elements: dict
    default: []
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problem (if the host is unreachable, or the module fails there): Why the step could not run. The other values are
#     then missing.
#   ports (unless `state=connected`): The ports that the background process listens on, or has listened on until now.
#   failures (if `state=connected`): The targets that accept no connection, each with `is_refused`.

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.own_hosts.port_test import close, connect, listen

_SPEC: dict[str, dict[str, Any]] = {
    "state": {"type": "str", "choices": ["listening", "connected", "closed"], "required": True},
    "address": {"type": "str", "required": True},
    "ports": {"type": "list", "elements": "int", "default": []},
    "targets": {"type": "list", "elements": "dict", "default": []},
}


@reports_errors
def main() -> None:
    """Perform one step of the test."""
    module = AnsibleModule(argument_spec=_SPEC, supports_check_mode=True)
    state, address = module.params["state"], module.params["address"]
    if state == "connected":
        module.exit_json(changed=False, failures=connect(module.params["targets"]))
    module.exit_json(
        changed=False, ports=close(address) if state == "closed" else listen(address, module.params["ports"])
    )


if __name__ == "__main__":
    main()
