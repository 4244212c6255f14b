#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_queue_info
short_description: Internal. Read the counters of the queue in front of OpenWhisk
version_added: 0.9.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Queries the pods of nginx through the Kubernetes API.
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = r"""
- name: Read the counters of the queue
  lambdafs.cluster._openwhisk_queue_info:
    kubeconfig: /home/ubuntu/.kube/config
    namespace: openwhisk
    release: owdev
    timeout: 30
"""

RETURN = r"""
queues:
  description: By the name of a pod, the counters of its queue. They are empty if the pod is not ready.
  returned: success
  type: dict
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._queue_counters import queue_counters
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._release_module import (
    RELEASE_OPTIONS,
    run_on_release,
)


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=RELEASE_OPTIONS, supports_check_mode=True)
    run_on_release(module, lambda release: {"queues": queue_counters(release)})


if __name__ == "__main__":
    main()
