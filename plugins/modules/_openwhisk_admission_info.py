#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_admission_info
short_description: Internal. Find what a Kubernetes cluster would refuse during the installation of OpenWhisk
version_added: 0.7.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Checks the node port and the DNS Service, and tries pods in a dry run.
  - Warns about the nodes' public addresses.
options:
  values:
    description: The values of the release.
    type: dict
    required: true
  log_keeper:
    description: The DaemonSet that keeps the NameNodes' logs, if the release has it.
    type: dict
  subnet:
    description: The network in which a node must have an address for the API. If empty, any address will do.
    type: str
    default: ""
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster.attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = r"""
- name: Check the cluster
  lambdafs.cluster._openwhisk_admission_info:
    kubeconfig: ~/.kube/config
    namespace: openwhisk
    release: owdev
    values: {whisk: {ingress: {type: NodePort}}}
    timeout: 600
"""

RETURN = r"""
problems:
  description: One message for each obstacle.
  returned: success
  type: list
  elements: str
"""

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils._kubernetes import Release
from ansible_collections.lambdafs.cluster.plugins.module_utils._mixed_secrets import MixedSecretsModule
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._admission import (
    admission_problems,
    exposure,
    network_findings,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._release_module import (
    RELEASE_OPTIONS,
    run_on_release,
)


@reports_errors
def main() -> None:
    """Run the module."""
    options = {
        **RELEASE_OPTIONS,
        "values": {"type": "dict", "required": True},
        "log_keeper": {"type": "dict"},
        "subnet": {"type": "str", "default": ""},
    }
    module = MixedSecretsModule(argument_spec=options, supports_check_mode=True)

    def work(release: Release) -> dict[str, Any]:
        nodes = release.select("/api/v1/nodes", "")
        problems, warnings = network_findings(release, nodes, module.params["subnet"])
        for warning in (*warnings, *exposure(nodes)):
            module.warn(warning)
        problems += admission_problems(release, module.params["values"], module.params["log_keeper"])
        return {"problems": problems}

    run_on_release(module, work)


if __name__ == "__main__":
    main()
