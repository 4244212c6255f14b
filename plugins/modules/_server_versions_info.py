#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _server_versions_info
short_description: Internal. Query the versions of NDB and ZooKeeper from a driver
description:
  - A version that cannot be queried is empty.
options:
  system:
    description: The driver's file system. Only λFS uses ZooKeeper.
    type: str
    choices: [lambdafs, hopsfs]
    required: true
  conf_dir:
    description: The directory with Hadoop's configuration, which names the servers.
    type: path
    required: true
  login_ca:
    description: The CA with which the certificate of the SQL node is verified.
    type: str
    default: ""
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   versions: Those of `ndb` and, for λFS, `zookeeper`.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.server_versions import server_versions


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "system": {"type": "str", "choices": ["lambdafs", "hopsfs"], "required": True},
            "conf_dir": {"type": "path", "required": True},
            "login_ca": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    module.exit_json(changed=False, versions=server_versions(**module.params))


if __name__ == "__main__":
    main()
