#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: whisk_deployments_info
version_added: 0.1.0
short_description: List the NameNode deployments that are registered with OpenWhisk
description:
  - Returns the deployments, from one listing of all actions, and the platform's runtime kinds and limits.
  - Optionally checks that each deployment is reachable as a web action, with a request that starts no NameNode.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  prefix:
    description: Name prefix of the deployments, without the index.
    type: str
    default: namenode
  details:
    description: Whether to return the main class and parameters, which takes one request per deployment.
    type: bool
    default: false
  reach:
    description:
      - Whether to send an C(OPTIONS) request to the web action URL of each deployment. The platform itself responds if
        the action exists and is exported as a web action.
    type: bool
    default: false
  key:
    description: A key to compare with the one that each deployment requires. No result has either.
    type: str
    version_added: 0.10.0
  parallel:
    description: Number of parallel requests.
    type: int
    default: 8
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._whisk
seealso:
  - module: lambdafs.cluster.whisk_deployments
"""

EXAMPLES = r"""
- name: List the deployments and check that clients can reach them
  lambdafs.cluster.whisk_deployments_info:
    api_host: "{{ api_host }}"
    auth: "{{ auth }}"
    reach: true
  register: registered
"""

RETURN = r"""
deployments:
  description:
    - The deployments, sorted by index.
    - With O(details), each has C(main) and C(parameters).
    - With O(key), each has C(requires_key), which is false if it requires another key or none.
    - With O(reach), each has C(web_status), the HTTP status of its web action URL, or 0 if there was no response.
  returned: success
  type: list
  elements: dict
  sample:
    - name: namenode0
      version: 0.0.1
      updated: 1764381600000
      kind: generic-namenode:10
      code_sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
      memory: 20000
      concurrency: 4
      timeout: 120000
      log_limit: 15
      web: true
      annotations: {web-export: true, raw-http: false, final: true}
platform:
  description: The namespace of the API key, the available runtime kinds, and the limits that the server reports.
  returned: success
  type: dict
  sample:
    namespace: whisk.system
    kinds: [generic-namenode:10]
    limits:
      memory: {min: 128, max: 45000}
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.client import WhiskError
from ..module_utils.openwhisk.module import CONNECTION, client_of
from ..module_utils.openwhisk.survey import survey


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **CONNECTION,
            "prefix": {"type": "str", "default": "namenode"},
            "details": {"type": "bool", "default": False},
            "reach": {"type": "bool", "default": False},
            "key": {"type": "str", "no_log": True},
            "parallel": {"type": "int", "default": 8},
        },
        supports_check_mode=True,
    )
    try:
        result = survey(client_of(module.params), module.params)
    except (WhiskError, ValueError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
