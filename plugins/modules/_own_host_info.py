#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_host_info
short_description: Internal. Inspect one of the user's own machines
description:
  - Runs as the login user. An unreachable host is a result, not a failure.
  - The task's C(become) is tested, and reads the directories that the login cannot. If it does not work, or Python is
    too old, the task fails or warns.
options:
  scope:
    description: The result of M(lambdafs.cluster._validate_scope), which decides between a failure and a warning.
    type: dict
    required: true
  paths:
    description: The files and directories that the host's tiers would write.
    type: list
    elements: str
    default: []
  storage:
    description: The device or the directory that would hold the data of an NDB data node.
    type: str
    default: ""
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problem (if the host is unreachable, or the module cannot run there): Why the host could not be inspected. The other
#     values are then missing.
#   addresses: The IPv4 addresses of the host, without those of loopback.
#   likely_addresses: The address that SSH connected to, and the source address of the default route.
#   networks: The IPv4 networks that the host reaches without a router.
#   ssh_port: The port that SSH connected to.
#   storage_mb: The size of the device in `storage`, or the free space for that directory.
#   own_units: The systemd units that the collection has written.
#   firewall: The addresses and networks that the deployment's firewall admits to every port, separated by spaces.
#   occupied: Those of `paths` that have content, or cannot be read.
#   ports: The TCP ports that are in use.
#   owner: The name and ID of the deployment that uses the host, or an empty string.

import sys
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.own_hosts.inspection import has_usable_python, inspect_host

_SPEC: dict[str, dict[str, Any]] = {
    "scope": {"type": "dict", "required": True},
    "paths": {"type": "list", "elements": "str", "default": []},
    "storage": {"type": "str", "default": ""},
}


@reports_errors
def main() -> None:
    """Inspect and report."""
    module = AnsibleModule(argument_spec=_SPEC, supports_check_mode=True)
    if not has_usable_python():
        module.fail_json(msg=f"The module requires Python newer than {sys.version.split()[0]} in {sys.executable}")
    module.exit_json(changed=False, **inspect_host(module.params["paths"], module.params["storage"]))


if __name__ == "__main__":
    main()
