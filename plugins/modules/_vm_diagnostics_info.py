#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _vm_diagnostics_info
short_description: Internal. Collect a VM's state, configuration and logs
description:
  - The result contains secrets, so the task must set C(no_log).
options:
  max_bytes:
    description: Maximum size of all files together.
    type: int
    required: true
  timeout:
    description: Seconds after which the rest is skipped.
    type: float
    required: true
  log_dir:
    description: Directory with the logs of formatting and of the basic test.
    type: path
    default: /var/log/lambdafs
  super_password_file:
    description: File with the password of ZooKeeper's super user.
    type: path
    default: /etc/zookeeper/super-password
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   evidence: The packed files, problems and secrets.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.diagnostics.vm import collect_vm


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "max_bytes": {"type": "int", "required": True},
            "timeout": {"type": "float", "required": True},
            "log_dir": {"type": "path", "default": "/var/log/lambdafs"},
            "super_password_file": {"type": "path", "default": "/etc/zookeeper/super-password", "no_log": False},
        },
        supports_check_mode=True,
    )
    given, limit = module.params, module.params["max_bytes"]
    evidence = collect_vm(Path(given["log_dir"]), Path(given["super_password_file"]), limit, given["timeout"])
    module.exit_json(changed=False, evidence=evidence.pack(limit))


if __name__ == "__main__":
    main()
