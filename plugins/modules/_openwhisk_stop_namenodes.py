#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_stop_namenodes
short_description: Internal. Delete the pods of outdated NameNodes
description:
  - A NameNode is outdated if it is older than its action, or if its deployment is surplus.
options:
  prefix:
    description: Name of the actions without the deployment number.
    type: str
    required: true
  count:
    description: Number of deployments.
    type: int
    required: true
  deployments:
    description: The registered deployments, as M(lambdafs.cluster.whisk_deployments) returns them.
    type: list
    elements: dict
    default: []
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   stopped: The pods that were deleted, or would be in check mode.
#   cutoffs: The option of the same name for `_zookeeper_namenodes_wait`.

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import Release
from ..module_utils.openwhisk.namenode_pods import stop_outdated
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **RELEASE_OPTIONS,
            "prefix": {"type": "str", "required": True},
            "count": {"type": "int", "required": True},
            "deployments": {"type": "list", "elements": "dict", "default": []},
        },
        supports_check_mode=True,
    )
    given = module.params

    def work(release: Release) -> dict[str, Any]:
        stopped, cutoffs = stop_outdated(
            release, given["prefix"], given["count"], given["deployments"], given["timeout"], module.check_mode
        )
        diff = {"before": "".join(f"{name}\n" for name in stopped), "after": ""}
        return {"changed": bool(stopped), "stopped": stopped, "cutoffs": cutoffs, "diff": diff}

    run_on_release(module, work)


if __name__ == "__main__":
    main()
