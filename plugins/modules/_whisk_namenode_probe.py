#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _whisk_namenode_probe
short_description: Internal. Invoke one NameNode of λFS
description:
  - Sends the operation C(prewarm) to a web action. A NameNode that does not start is a result, not a failure.
options:
  api_host:
    description: Address of OpenWhisk's API.
    type: str
    required: true
  ca_file:
    description: PEM file with the API's certificate.
    type: path
    required: true
  key:
    description: The key that the NameNodes require.
    type: str
    required: true
  action:
    description: Name of the action.
    type: str
    required: true
  timeout:
    description: Seconds during which a failed request is repeated.
    type: float
    required: true
attributes:
  check_mode:
    support: none
  diff_mode:
    support: none
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problem: What was returned in place of a NameNode's result; empty if nothing is wrong.
#   began: Time of the first request, in seconds since 1970.

import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.lambdafs_invocation import Caller
from ..module_utils.openwhisk.client import Access, Client, parse_host, trust
from ..module_utils.openwhisk.survey import web_path
from ..module_utils.status.lambdafs_probe import invoke

# OpenWhisk itself responds after a minute, but the queue may hold the request before that
_READ_SECONDS = 180
_WITHOUT_TCP = Caller("127.0.0.1", 0)


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "api_host": {"type": "str", "required": True},
            "ca_file": {"type": "path", "required": True},
            "key": {"type": "str", "required": True, "no_log": True},
            "action": {"type": "str", "required": True},
            "timeout": {"type": "float", "required": True},
        },
    )
    given, began = module.params, time.time()
    host, tls = parse_host(given["api_host"])
    client = Client(Access(host, tls, "", trust(given["ca_file"], validate_certs=True), _READ_SECONDS, given["key"]))
    path, seconds = web_path("whisk.system", given["action"]), given["timeout"]
    problem = invoke(client, path, _WITHOUT_TCP, seconds, time.monotonic() + seconds)
    module.exit_json(changed=False, problem=problem, began=began)


if __name__ == "__main__":
    main()
