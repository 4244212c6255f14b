#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_benchmark
short_description: Internal. Query Kubernetes before or after a benchmark
description:
  - Runs the queries in the given order. One that fails does not fail the module or prevent the others.
options:
  queries:
    description:
      - V(queue) reads the counters of the queue in front of OpenWhisk.
      - V(cpu) reads the CPU time of the NameNodes' pods from the kubelets.
      - V(pods) reads the NameNodes' cache setting, and finds their pods that stayed pending.
      - V(created) lists the running pods of actions.
      - V(logs) writes the log of each NameNode's pod without secrets, also for pods that are gone.
    type: list
    elements: str
    choices: [queue, cpu, pods, created, logs]
    required: true
  since:
    description: Start of the run, in ISO 8601 with a time zone.
    type: str
    required: true
  after:
    description: V(cpu) waits for counters that were taken after this time, in seconds since 1970.
    type: float
    default: 0
  path:
    description: The run's directory. Required for V(logs).
    type: path
attributes:
  check_mode:
    support: none
  diff_mode:
    support: none
  idempotent:
    support: none
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result has a dictionary for each query, with `msg` if it has failed, and otherwise:
#   queue.queues: By the name of a pod, the counters of its queue. They are empty if the pod is not ready.
#   cpu.pods: By the name of a pod, its CPU limit in `cores`, and its `node_address`. If its kubelet has a counter for
#     it, also the `seconds` that it has used, and their `time`.
#   pods.has_cache: Whether the NameNodes' configuration turns their metadata cache on.
#   pods.images: The images of the pods of actions.
#   pods.stayed_pending: The pods of actions that were pending for more than 40 seconds.
#   created.pods: By the name of a pod, when it was created, in seconds since 1970.
#   logs.problems: What could not be read, and why.
#   logs.complete_since: The time since which the nodes have kept every line; null if that is unknown.
#   logs.kept: The pods of which the nodes have a log.
#   logs.stored: By the name of a pod that logged during the run, `has_start` and `gap` as in the class Log.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.benchmark.release_queries import QUERIES, query_release
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **RELEASE_OPTIONS,
            "queries": {"type": "list", "elements": "str", "choices": list(QUERIES), "required": True},
            "since": {"type": "str", "required": True},
            "after": {"type": "float", "default": 0},
            "path": {"type": "path"},
        },
    )
    run_on_release(module, lambda release: query_release(release, module.params))


if __name__ == "__main__":
    main()
