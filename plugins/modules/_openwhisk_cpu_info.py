#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_cpu_info
short_description: Internal. Read the CPU time of the NameNodes' pods
description:
  - Queries the kubelets through the Kubernetes API.
options:
  after:
    description: Waits for counters that were taken after this time, in seconds since 1970.
    type: float
    default: 0
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   pods: By the name of a pod, its CPU limit in `cores`, and its `node_address`. If its kubelet has a counter for it,
#     also the `seconds` that it has used, and their `time`.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.pod_cpu import cpu_times
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={**RELEASE_OPTIONS, "after": {"type": "float", "default": 0}}, supports_check_mode=True
    )
    given = module.params
    run_on_release(module, lambda release: {"pods": cpu_times(release, given["after"], given["timeout"])})


if __name__ == "__main__":
    main()
