#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: whisk_probe
version_added: 0.1.0
short_description: Verify that OpenWhisk runs actions
description:
  - Waits until enough invokers are healthy, creates a temporary action, invokes it as a web action like a λFS client,
    and deletes it. The action receives a random string, which its response must contain.
  - In check mode, the module only counts the invokers and does not wait.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  action:
    description: Name of the temporary action. An action left by an interrupted run is replaced.
    type: str
    default: lambdafs-probe
  kind:
    description: Runtime kind of the action. Defaults to the first JavaScript or Python kind that the platform offers.
    type: str
  code:
    description:
      - Code of the action. It must return the C(nonce) parameter in its response.
      - Defaults to built-in code if O(kind) is a JavaScript or Python kind.
    type: str
  main_class:
    description: Main class or function, for a kind that needs one.
    type: str
  memory:
    description: Memory of the action in MB. If omitted, the platform's default is used.
    type: int
  invokers:
    description: Number of invokers that must be healthy.
    type: int
    default: 1
  timeout:
    description: Seconds to wait for the invokers to become healthy and for the action to respond.
    type: float
    default: 180
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._whisk
"""

EXAMPLES = r"""
- name: Verify that actions run
  lambdafs.cluster.whisk_probe:
    api_host: "{{ api_host }}"
    auth: "{{ auth }}"
    invokers: 3
"""

RETURN = r"""
invokers:
  description: State of each invoker.
  returned: success
  type: dict
  sample: {invoker0/0: up}
healthy_invokers:
  description: Number of healthy invokers.
  returned: success
  type: int
probe:
  description: Details of the invocation. Empty in check mode.
  returned: success
  type: dict
  sample: {action: lambdafs-probe, kind: nodejs:20, seconds: 0.4, attempts: 1}
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.file_lock import one_at_a_time
from ..module_utils.openwhisk.client import WhiskError
from ..module_utils.openwhisk.module import CONNECTION, client_of
from ..module_utils.openwhisk.probe import run_probe


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **CONNECTION,
            "action": {"type": "str", "default": "lambdafs-probe"},
            "kind": {"type": "str"},
            "code": {"type": "str"},
            "main_class": {"type": "str"},
            "memory": {"type": "int"},
            "invokers": {"type": "int", "default": 1},
            "timeout": {"type": "float", "default": 180},
        },
        supports_check_mode=True,
    )
    try:
        with one_at_a_time(module, module.params["ca_file"]):
            result = run_probe(client_of(module.params), module.params, module.check_mode)
    except (WhiskError, ValueError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
