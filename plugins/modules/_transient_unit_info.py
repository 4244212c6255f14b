#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _transient_unit_info
short_description: Internal. Get the state of transient systemd units
description:
  - Queries systemd for units started by M(lambdafs.cluster._transient_unit).
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  names:
    description: Names of units, without C(.service).
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   units: Each unit, in the order of `names`. `state` is `absent`, `running`, `succeeded` or `failed`.

from dataclasses import asdict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.vms.transient_unit import query


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={"names": {"type": "list", "elements": "str", "required": True}}, supports_check_mode=True
    )
    units = [
        query(name, lambda command: str(module.run_command(command, check_rc=True)[1]))
        for name in module.params["names"]
    ]
    module.exit_json(changed=False, units=[asdict(unit) for unit in units])


if __name__ == "__main__":
    main()
