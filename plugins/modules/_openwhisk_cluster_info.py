#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_cluster_info
short_description: Internal. Check that a kubeconfig selects the cluster of a deployment
description:
  - The UID of the namespace C(kube-system) identifies a cluster. Without a record of it, a deployment that has
    installed OpenWhisk accepts only a cluster that has its release.
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._openwhisk_release
  - lambdafs.cluster._openwhisk_deployment
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   record: The `path` and `content` of the file that records this cluster. The module does not write it.
#   dns: The cluster's DNS Service with its namespace, or an empty string.
#   pool_memory_mb: The size of an invoker's pool in the installed release, or `0`.

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import Release
from ..module_utils.openwhisk.cluster_facts import dns_service, installed_pool_mb
from ..module_utils.openwhisk.identity import (
    RECORD,
    Deployment,
    identify,
    recorded_release,
    require_free_secrets,
    require_recorded_release,
)
from ..module_utils.openwhisk.release_module import DEPLOYMENT_OPTIONS, RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={**RELEASE_OPTIONS, **DEPLOYMENT_OPTIONS}, supports_check_mode=True)
    directory = Path(module.params["directory"])

    def work(release: Release) -> dict[str, Any]:
        deployment = Deployment.load(directory, Path(module.params["certificate"]))
        record = identify(release, deployment, module.params["confirmed"])
        require_recorded_release(release, recorded_release(release, deployment), deployment)
        require_free_secrets(release, deployment, record)
        return {
            "record": {"path": str(directory / RECORD), "content": record},
            "dns": dns_service(release),
            "pool_memory_mb": installed_pool_mb(release),
        }

    run_on_release(module, work)


if __name__ == "__main__":
    main()
