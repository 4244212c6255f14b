#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: whisk_deployments
version_added: 0.1.0
short_description: Register the serverless NameNode deployments with OpenWhisk
description:
  - Creates, updates and deletes the OpenWhisk actions that serve as NameNode deployments, through the REST API.
  - The module plans its changes from one listing of all actions. Annotations on each deployment store hashes of its
    code and of the settings that the listing omits, so an unchanged deployment is not touched. This matters because
    every PUT of an action makes later invocations start new NameNodes. It does not stop the running ones.
  - The jar is uploaded only to deployments that have a different jar, kind or main class.
  - Requests run in parallel and share one copy of the jar in memory.
  - After a concurrent modification or a lost response, the module reads the deployment again and recomputes the change,
    up to six times.
  - Everything that can be validated in advance is validated before the first change.
  - If the server rejects a request, the module finishes the requests in flight and fails with the server's message. The
    next run applies the rest.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  namespace:
    description: Namespace of the deployments. It must be the namespace of O(auth), for which V(_) is an alias.
    type: str
    default: _
  state:
    description: Whether the deployments should exist.
    type: str
    choices: [present, absent]
    default: present
  count:
    description: Number of deployments.
    type: int
    required: true
  first:
    description: Index of the first deployment.
    type: int
    default: 0
  prefix:
    description: Name prefix of the deployments. The index is appended to it.
    type: str
    default: namenode
  prune:
    description: Whether to delete deployments with this prefix whose index is O(first) + O(count) or higher.
    type: bool
    default: false
  jar:
    description: Path of the jar, which can be at most 36 MiB. Required if O(state=present).
    type: path
  main_class:
    description: Main class.
    type: str
    default: org.apache.hadoop.hdfs.serverless.OpenWhiskHandler
  kind:
    description: Runtime kind of the actions. The platform must offer it.
    type: str
    default: generic-namenode:10
  memory:
    description: Memory of a NameNode in MB.
    type: int
    default: 20000
  memory_parameter:
    description: Name of the action parameter that passes the memory size to a NameNode. If empty, none is set.
    type: str
    default: actionMemory
  concurrency:
    description: Number of concurrent requests that one NameNode serves.
    type: int
    default: 4
  timeout:
    description: Request timeout in milliseconds. If omitted, a new deployment gets the platform's default.
    type: int
  log_limit:
    description: Log limit per request in MB. If omitted, a new deployment gets the platform's default.
    type: int
  web:
    description:
      - Whether to export the deployments as web actions, which λFS clients invoke.
      - The parameters of a web action cannot be overridden.
    type: bool
    default: true
  key:
    description:
      - The key that a request to a web action must have, as in λFS's property C(serverless.openwhisk.auth).
      - A key with a colon needs the queue of the role eks_openwhisk, which copies the header C(Authorization) to
        C(X-Require-Whisk-Auth). Any other is taken for an API key in Base64, and OpenWhisk then accepts every API key.
      - If it is empty or omitted, a deployment keeps its key, and a new one requires none.
    type: str
    version_added: 0.10.0
  parameters:
    description: Additional parameters of the actions.
    type: dict
    default: {}
  annotations:
    description:
      - Additional annotations. Annotations that are neither listed here nor set by this module or the platform are
        removed.
    type: dict
    default: {}
  verify:
    description:
      - Whether to read the code, main class and parameters of every deployment from the server instead of trusting the
        hashes in its annotations. This detects manual changes, and downloads the code of each deployment.
    type: bool
    default: false
  parallel:
    description:
      - Maximum number of parallel requests.
      - The OpenWhisk controller needs many times the size of the jar in memory for each request, so the module uses
        fewer if their jars would total more than 36 MiB. With O(state=absent), it sends one request at a time.
    type: int
    default: 8
  settle_timeout:
    description: Seconds to wait for the action listing, which is eventually consistent, to show the changes.
    type: float
    default: 60
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._whisk
seealso:
  - module: lambdafs.cluster.whisk_deployments_info
"""

EXAMPLES = r"""
- name: Register twenty deployments
  lambdafs.cluster.whisk_deployments:
    api_host: "{{ api_host }}"
    auth: "{{ auth }}"
    ca_file: /etc/openwhisk/ca.pem
    count: 20
    jar: /home/ubuntu/hadoop-hdfs-3.2.0.3-SNAPSHOT.jar

- name: Scale down to ten deployments with less memory
  lambdafs.cluster.whisk_deployments:
    api_host: "{{ api_host }}"
    auth: "{{ auth }}"
    count: 10
    prune: true
    memory: 10000
    jar: /home/ubuntu/hadoop-hdfs-3.2.0.3-SNAPSHOT.jar
"""

RETURN = r"""
created:
  description: Deployments that were created, or would be in check mode.
  returned: success
  type: list
  elements: str
updated:
  description: Deployments that were updated, or would be in check mode.
  returned: success
  type: list
  elements: str
removed:
  description: Deployments that were deleted, or would be in check mode.
  returned: success
  type: list
  elements: str
code_sent:
  description: Deployments that the jar was uploaded to, or would be in check mode.
  returned: success
  type: list
  elements: str
equal:
  description: Number of deployments that were already up to date.
  returned: success
  type: int
deployments:
  description: >-
    The deployments with this prefix after the run, or their current state in check mode, with the keys of
    RV(lambdafs.cluster.whisk_deployments_info#module:deployments).
  returned: success
  type: list
  elements: dict
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.client import WhiskError
from ..module_utils.openwhisk.module import CONNECTION, client_of
from ..module_utils.openwhisk.registration import register, result_of


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **CONNECTION,
            "namespace": {"type": "str", "default": "_"},
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "count": {"type": "int", "required": True},
            "first": {"type": "int", "default": 0},
            "prefix": {"type": "str", "default": "namenode"},
            "prune": {"type": "bool", "default": False},
            "jar": {"type": "path"},
            "main_class": {"type": "str", "default": "org.apache.hadoop.hdfs.serverless.OpenWhiskHandler"},
            "kind": {"type": "str", "default": "generic-namenode:10"},
            "memory": {"type": "int", "default": 20000},
            "memory_parameter": {"type": "str", "default": "actionMemory"},
            "concurrency": {"type": "int", "default": 4},
            "timeout": {"type": "int"},
            "log_limit": {"type": "int"},
            "web": {"type": "bool", "default": True},
            "key": {"type": "str", "no_log": True},
            "parameters": {"type": "dict", "default": {}},
            "annotations": {"type": "dict", "default": {}},
            "verify": {"type": "bool", "default": False},
            "parallel": {"type": "int", "default": 8},
            "settle_timeout": {"type": "float", "default": 60},
        },
        required_if=[("state", "present", ["jar"])],
        supports_check_mode=True,
    )
    try:
        registration = register(client_of(module.params), module.params, module.check_mode)
    except (WhiskError, ValueError) as error:
        module.fail_json(msg=str(error))
    if registration.error:
        module.fail_json(msg=registration.error, **result_of(registration))
    module.exit_json(**result_of(registration))


if __name__ == "__main__":
    main()
