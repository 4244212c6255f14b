#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_recover
short_description: Internal. Restart the OpenWhisk pods that do not recover by themselves
description:
  - Waits for etcd and CouchDB. Then restarts controllers, schedulers and invokers that are older than etcd, nginx if it
    is older than the controller's Service, and invokers that stay unhealthy.
  - Restarts nothing if the database is empty.
options:
  all_invokers:
    description: Whether to restart healthy invokers too.
    type: bool
    default: false
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   database: `initialized`, `empty`, or `unknown` if CouchDB is external or does not respond.
#   restarted: The pods that were restarted, or would be in check mode.

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import Release
from ..module_utils.openwhisk.recovery import recover
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={**RELEASE_OPTIONS, "all_invokers": {"type": "bool", "default": False}}, supports_check_mode=True
    )

    def work(release: Release) -> dict[str, Any]:
        result = recover(release, module.params["all_invokers"], module.params["timeout"], module.check_mode)
        if result.reason:
            module.warn(f"could not check whether OpenWhisk's CouchDB is initialized: {result.reason}")
        return {
            "changed": bool(result.restarted),
            "database": result.database,
            "restarted": result.restarted,
            "diff": {"prepared": "".join(f"restart pod {name}\n" for name in result.restarted)},
        }

    run_on_release(module, work)


if __name__ == "__main__":
    main()
