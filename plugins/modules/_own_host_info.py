#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_host_info
short_description: Internal. Inspect one of the user's own machines
version_added: 0.6.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Runs as the login user. An unreachable host is a result, not a failure.
  - The task's C(become) is tested, and reads the directories that the login cannot. If it does not work, or Python is
    too old, the task fails or warns.
options:
  scope:
    description: The result of M(lambdafs.cluster.validate_scope), which decides between a failure and a warning.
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
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: Inspect the host
  lambdafs.cluster._own_host_info:
    scope: {playbook: site, tags: [all]}
    paths: [/data/ndb]
  become: true
"""

RETURN = r"""
problem:
  description: Why the host could not be inspected. The other values are then missing.
  returned: if the host is unreachable, or the module cannot run there
  type: str
addresses:
  description: The IPv4 addresses of the host, without those of loopback.
  returned: success
  type: list
  elements: str
likely_addresses:
  description: The address that SSH connected to, and the source address of the default route.
  returned: success
  type: list
  elements: str
networks:
  description: The IPv4 networks that the host reaches without a router.
  returned: success
  type: list
  elements: str
ssh_port:
  description: The port that SSH connected to.
  returned: success
  type: int
storage_mb:
  description: The size of the device in O(storage), or the free space for that directory.
  returned: success
  type: int
own_units:
  description: The systemd units that the collection has written.
  returned: success
  type: list
  elements: str
firewall:
  description: The elements of each set in the file of the deployment's firewall.
  returned: success
  type: dict
occupied:
  description: Those of O(paths) that have content, or cannot be read.
  returned: success
  type: list
  elements: str
ports:
  description: The TCP ports that are in use.
  returned: success
  type: list
  elements: int
owner:
  description: The name and ID of the deployment that uses the host, or an empty string.
  returned: success
  type: str
"""

import sys
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._inspection import (
    has_usable_python,
    inspect_host,
)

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
