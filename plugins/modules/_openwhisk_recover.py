#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_recover
short_description: Internal. Restart the OpenWhisk pods that do not recover by themselves
version_added: 0.3.0
description:
  - This module is internal to the collection's roles and may change in any release.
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
  - lambdafs.cluster.attributes
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = r"""
- name: Restart the pods that need it
  lambdafs.cluster._openwhisk_recover:
    kubeconfig: /home/ubuntu/.kube/config
    namespace: openwhisk
    release: owdev
    timeout: 600
"""

RETURN = r"""
database:
  description: V(initialized), V(empty), or V(unknown) if CouchDB is external or does not respond.
  returned: success
  type: str
restarted:
  description: The pods that were restarted, or would be in check mode.
  returned: success
  type: list
  elements: str
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils._kubernetes import Release
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._recovery import recover
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._release_module import (
    RELEASE_OPTIONS,
    run_on_release,
)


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
