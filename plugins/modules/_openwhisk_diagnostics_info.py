#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_diagnostics_info
short_description: Internal. Collect the objects, events and logs of OpenWhisk's cluster
description:
  - The result contains secrets, so the task must set C(no_log).
options:
  max_bytes:
    description: Maximum size of all files together.
    type: int
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   evidence: The packed files, problems and secrets.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.diagnostics.cluster import collect_cluster
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={**RELEASE_OPTIONS, "max_bytes": {"type": "int", "required": True}}, supports_check_mode=True
    )
    limit, seconds = module.params["max_bytes"], module.params["timeout"]
    run_on_release(module, lambda release: {"evidence": collect_cluster(release, limit, seconds).pack(limit)})


if __name__ == "__main__":
    main()
