# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_recovery_info
short_description: Internal. Read the IDs and secrets of a deployment on one of the user's own machines
version_added: 0.9.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Run it as root, and with C(no_log), because it returns secrets. What the host lacks is empty.
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: Read the IDs and secrets
  lambdafs.cluster._own_recovery_info:
  no_log: true
"""

RETURN = r"""
ids:
  description: The ID of each server, by its group.
  returned: success
  type: dict
has_hadoop:
  description: Whether Hadoop is configured.
  returned: success
  type: bool
server_addresses:
  description: The addresses in the configurations of ZooKeeper and NDB.
  returned: success
  type: list
  elements: str
user:
  description: The login that the deployment has given its files to.
  returned: success
  type: str
ndb_password:
  description: The password in Hadoop's configuration.
  returned: success
  type: str
ssh_key:
  description: A driver's private key.
  returned: success
  type: str
ssh_public_key:
  description: Its public key.
  returned: success
  type: str
api_key:
  description: OpenWhisk's system key.
  returned: success
  type: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_recovery._host import read_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._host import Host


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    module.exit_json(changed=False, **read_host(Host(lambda command: module.run_command(list(command), cwd="/")[1])))


if __name__ == "__main__":
    main()
