#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _teardown_losses_info
short_description: Internal. List the data on a host that a teardown deletes only with a confirmation
version_added: 0.10.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Does not fail for a host that is unreachable or broken.
options:
  databases:
    description: The databases of the file systems. The action plugin reads it.
    type: list
    elements: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: List the user's tables and the results
  lambdafs.cluster._teardown_losses_info:
    databases: [vanilla_hopsfs]
"""

RETURN = r"""
foreign:
  description: Database, name and kind of each table, view, routine, event and trigger that a user has created.
  returned: if the host was inspected
  type: list
  elements: list
lists_ndb:
  description: Whether the host's SQL node has listed the tables in NDB.
  returned: if the host was inspected
  type: bool
sql_problem:
  description: Why the host's SQL node did not answer, or an empty string. RV(foreign) then has only tables with files.
  returned: if the host was inspected
  type: str
has_data_node:
  description: Whether the host has a data node.
  returned: if the host was inspected
  type: bool
kept_results:
  description: The directories of the results that jobs of AWX have copied to the host.
  returned: if the host was inspected
  type: list
  elements: str
problem:
  description: Why the host could not be inspected.
  returned: otherwise
  type: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._host import Host
from ansible_collections.lambdafs.cluster.plugins.module_utils.teardown_losses.host import inspect_host


@reports_errors
def main() -> None:
    """Run the module."""
    spec = {"databases": {"type": "list", "elements": "str", "required": True}}
    module = AnsibleModule(argument_spec=spec, supports_check_mode=True)
    host = Host(lambda command: module.run_command(list(command), check_rc=True)[1])
    module.exit_json(changed=False, **inspect_host(host))


if __name__ == "__main__":
    main()
