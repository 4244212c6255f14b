#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_info
short_description: Internal. Inspect the Kubernetes objects and the database of an OpenWhisk release
description:
  - If the namespace is terminating, the module waits until it is deleted.
options:
  node_group:
    description: The EKS node group of the invokers. Without it, no nodes are inspected.
    type: str
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   has_namespace: Whether the namespace exists.
#   has_configuration: Whether the Secret with the NameNode configuration exists.
#   tls_sha256: SHA-256 of the base64-encoded certificate and key in the TLS Secret.
#   jvm_options_sha256: SHA-256 of the NameNodes' JVM options as one line.
#   services: The Service of the API, if it exists.
#   unlabeled_nodes: Nodes of `node_group` without the label `openwhisk-role`.
#   has_scheduler: Whether the release runs OpenWhisk's scheduler.
#   queue: The `concurrency` and the `limits` that the queue enforces. Empty if the release has none.
#   runtime_images: The images of the invokers' runtimes.
#   images: The images of the release's workloads.
#   invokers_created: The creation timestamps of the invokers' pods.
#   database: `initialized`, `empty`, or `unknown` if CouchDB is external or does not respond.
#   storage: The facts of `read_storage`.
#   needs_recovery: Whether a pod is not ready or needs a restart.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.inspection import inspect
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={**RELEASE_OPTIONS, "node_group": {"type": "str"}}, supports_check_mode=True)
    run_on_release(module, lambda release: inspect(release, module.params["node_group"], module.params["timeout"]))


if __name__ == "__main__":
    main()
