# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_recovery_info
short_description: Internal. Read the IDs and secrets of a deployment on one of the user's own machines
description:
  - Run it as root, and with C(no_log), because it returns secrets. What the host lacks is empty.
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   ids: The ID of each server, by its group.
#   has_hadoop: Whether Hadoop is configured.
#   server_addresses: The addresses in the configurations of ZooKeeper and NDB.
#   user: The login that the deployment has given its files to.
#   ndb_password: The password in Hadoop's configuration.
#   database: The database in Hadoop's configuration.
#   ssh_key: A driver's private key.
#   ssh_public_key: Its public key.
#   api_key: OpenWhisk's system key.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.own_recovery.host import read_host
from ..module_utils.own_teardown.host import Host


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    module.exit_json(changed=False, **read_host(Host(lambda command: module.run_command(list(command), cwd="/")[1])))


if __name__ == "__main__":
    main()
