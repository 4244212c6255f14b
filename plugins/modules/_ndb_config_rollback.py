#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_config_rollback
short_description: Internal. Restore the previous parameters of NDB data nodes
version_added: 0.3.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Takes the parameters from the copy that M(lambdafs.cluster.ndb_config) saved, and reloads the management server.
    Does nothing without a copy.
options:
  path:
    description: Path of C(config.ini).
    type: path
    required: true
  host:
    description: Address of this VM's management server.
    type: str
    required: true
  port:
    description: Its port.
    type: int
    required: true
  owner:
    description: Owner of the file.
    type: str
    required: true
  group:
    description: Group of the file.
    type: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes
"""

EXAMPLES = r"""
- name: Restore the previous parameters
  lambdafs.cluster._ndb_config_rollback:
    path: /etc/lambdafs-ndb/config.ini
    host: 10.0.6.227
    port: 1186
    owner: ndb
    group: ndb
"""

RETURN = r"""
content:
  description: The content of the file.
  returned: success
  type: str
undone:
  description: The changes that were undone.
  returned: success
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._config_rollback import roll_back
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_earlier import Refused


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "host": {"type": "str", "required": True},
            "port": {"type": "int", "required": True},
            "owner": {"type": "str", "required": True},
            "group": {"type": "str", "required": True},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**roll_back(module))
    except Refused as failure:
        module.fail_json(msg=f"could not restore the previous configuration: {failure}")


if __name__ == "__main__":
    main()
