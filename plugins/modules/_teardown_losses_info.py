#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _teardown_losses_info
short_description: Internal. List the data on a host that a teardown deletes only with a confirmation
description:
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
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   foreign (if the host was inspected): Database, name and kind of each table, view, routine, event and trigger that a
#     user has created.
#   lists_ndb (if the host was inspected): Whether the host's SQL node has listed the tables in NDB.
#   sql_problem (if the host was inspected): Why the host's SQL node did not answer, or an empty string. `foreign` then
#     has only tables with files.
#   has_data_node (if the host was inspected): Whether the host has a data node.
#   kept_results (if the host was inspected): The directories of the results that jobs of AWX have copied to the host.
#   problem (otherwise): Why the host could not be inspected.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.own_teardown.host import Host
from ..module_utils.teardown_losses.host import inspect_host


@reports_errors
def main() -> None:
    """Run the module."""
    spec = {"databases": {"type": "list", "elements": "str", "required": True}}
    module = AnsibleModule(argument_spec=spec, supports_check_mode=True)
    host = Host(lambda command: module.run_command(list(command), check_rc=True)[1])
    module.exit_json(changed=False, **inspect_host(host))


if __name__ == "__main__":
    main()
