#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_admission_info
short_description: Internal. Find what a Kubernetes cluster would refuse during the installation of OpenWhisk
description:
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
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problems: One message for each obstacle.
#   storage: The facts of `read_storage`.

from typing import Any

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import Release
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.openwhisk.admission import admission_problems, exposure, network_findings
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release
from ..module_utils.openwhisk.storage import read_storage, uses_node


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
        values, storage = module.params["values"], read_storage(release)
        has_node_volumes = uses_node(storage, values, on_aws=False)
        problems += admission_problems(release, values, module.params["log_keeper"], has_node_volumes)
        return {"problems": problems, "storage": storage}

    run_on_release(module, work)


if __name__ == "__main__":
    main()
