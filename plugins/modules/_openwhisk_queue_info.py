#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_queue_info
short_description: Internal. Read the counters of the queue in front of OpenWhisk
description:
  - Queries the pods of nginx through the Kubernetes API.
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   queues: By the name of a pod, the counters of its queue. They are empty if the pod is not ready.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.queue_counters import queue_counters
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=RELEASE_OPTIONS, supports_check_mode=True)
    run_on_release(module, lambda release: {"queues": queue_counters(release)})


if __name__ == "__main__":
    main()
