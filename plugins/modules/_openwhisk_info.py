#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_info
short_description: Internal. Inspect the Kubernetes objects and the database of an OpenWhisk release
version_added: 0.3.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - If the namespace is terminating, the module waits until it is deleted.
options:
  node_group:
    description: The EKS node group of the invokers. Without it, no nodes are inspected.
    type: str
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = r"""
- name: Inspect the release
  lambdafs.cluster._openwhisk_info:
    kubeconfig: /home/ubuntu/.kube/config
    namespace: openwhisk
    release: owdev
    node_group: invoker-nodes
    timeout: 600
"""

RETURN = r"""
has_namespace:
  description: Whether the namespace exists.
  returned: success
  type: bool
has_configuration:
  description: Whether the Secret with the NameNode configuration exists.
  returned: success
  type: bool
tls_sha256:
  description: SHA-256 of the base64-encoded certificate and key in the TLS Secret.
  returned: success
  type: str
jvm_options_sha256:
  description: SHA-256 of the NameNodes' JVM options as one line.
  returned: success
  type: str
services:
  description: The Service of the API, if it exists.
  returned: success
  type: list
  elements: dict
unlabeled_nodes:
  description: Nodes of O(node_group) without the label C(openwhisk-role).
  returned: success
  type: list
  elements: str
has_scheduler:
  description: Whether the release runs OpenWhisk's scheduler.
  returned: success
  type: bool
queue:
  description: The C(concurrency) and the C(limits) that the queue enforces. Empty if the release has none.
  returned: success
  type: dict
runtime_images:
  description: The images of the invokers' runtimes.
  returned: success
  type: list
  elements: str
invokers_created:
  description: The creation timestamps of the invokers' pods.
  returned: success
  type: list
  elements: str
database:
  description: V(initialized), V(empty), or V(unknown) if CouchDB is external or does not respond.
  returned: success
  type: str
needs_recovery:
  description: Whether a pod is not ready or needs a restart.
  returned: success
  type: bool
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._inspection import inspect
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._release_module import (
    RELEASE_OPTIONS,
    run_on_release,
)


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={**RELEASE_OPTIONS, "node_group": {"type": "str"}}, supports_check_mode=True)
    run_on_release(module, lambda release: inspect(release, module.params["node_group"], module.params["timeout"]))


if __name__ == "__main__":
    main()
