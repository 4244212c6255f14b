#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _zookeeper_namenodes_wait
short_description: Internal. Wait until ZooKeeper has dropped stopped NameNodes
description:
  - In check mode, it does not wait.
requirements:
  - kazoo
options:
  hosts:
    description: Servers to connect to, C(host:port) separated by commas.
    type: str
    required: true
  prefix:
    description: Name of a deployment's root znode without its number.
    type: str
    required: true
  cutoffs:
    description:
      - For each deployment, the time before which no member may have joined, in seconds since 1970. The last one
        applies to all higher deployments too.
    type: list
    elements: float
    required: true
  timeout:
    description: Seconds to wait.
    type: float
    default: 120
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

RETURN = ""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.polling import poll
from ..module_utils.zookeeper.kazoo import ConnectionFailed, require_kazoo, session
from ..module_utils.zookeeper.namenodes import outdated_members


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "hosts": {"type": "str", "required": True},
            "prefix": {"type": "str", "required": True},
            "cutoffs": {"type": "list", "elements": "float", "required": True},
            "timeout": {"type": "float", "default": 120},
        },
        supports_check_mode=True,
    )
    given = module.params
    if module.check_mode:
        module.exit_json(changed=False)
    require_kazoo(module)
    try:
        with session(given["hosts"], given["timeout"]) as client:
            left = poll(
                lambda: outdated_members(client, given["prefix"], given["cutoffs"]),
                lambda paths: not paths,
                given["timeout"],
            )
    except ConnectionFailed as error:
        module.fail_json(msg=str(error))
    if left:
        module.fail_json(
            msg=f"ZooKeeper still lists {', '.join(left)} after {given['timeout']:g} s, expected no outdated NameNode; "
            "run playbooks/rolling_restart.yml --tags openwhisk, and then this playbook again"
        )
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
