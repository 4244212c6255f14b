#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: zookeeper_info
version_added: 0.1.0
short_description: Get the status of the servers in a ZooKeeper ensemble
description:
  - Queries all servers in parallel with the four-letter commands C(mntr), C(srvr) and C(conf).
  - Can wait until the ensemble meets a condition.
  - Runs on any host that can reach the servers, and requires only the Python standard library.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  servers:
    description:
      - The servers to query. If they do not form a quorum, the other members that they report are also queried.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the server in results and messages. Defaults to its address.
        type: str
      host:
        description: Name or address of the server.
        type: str
        required: true
      port:
        description: Client port of the server.
        type: int
        default: 2181
  wait_for:
    description:
      - The condition to wait for.
      - V(quorum) means that there is exactly one leader and more than half of the voting members are serving.
      - V(serving) means that, in addition, every server in O(must_serve) is serving.
      - V(synced) means that, in addition, every other voting member is in sync with the leader.
      - If omitted, the module does not wait. In check mode it does not wait, and an unmet condition is not a failure.
    type: str
    choices: [quorum, serving, synced]
  must_serve:
    description: Names of the servers that must be serving for V(serving) and V(synced). Defaults to all servers.
    type: list
    elements: str
  timeout:
    description: Seconds to wait for the condition.
    type: float
    default: 60
  answer_timeout:
    description: Seconds to wait for a connection, and for each response.
    type: float
    default: 3
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = r"""
- name: Wait until every follower is in sync
  lambdafs.cluster.zookeeper_info:
    servers:
      - {name: zookeeper-0, host: 10.0.8.233}
      - {name: zookeeper-1, host: 10.0.4.113}
      - {name: zookeeper-2, host: 10.0.14.89}
    wait_for: synced
  register: ensemble
"""

RETURN = r"""
servers:
  description: One entry per server, in the order queried.
  returned: always
  type: list
  elements: dict
  sample:
    - name: zookeeper-0
      host: 10.0.8.233
      port: 2181
      state: follower
      detail: ""
      id: 0
      version: 3.8.0
      zxid: "0x100000069"
      connections: 1
      outstanding: 0
      znodes: 105
      ephemerals: 0
      synced_followers: 0
      members: ["server.0=10.0.8.233:2888:3888:participant;2181"]
leader:
  description: Name of the leader. Empty if there is no leader or more than one.
  returned: always
  type: str
quorum:
  description: Whether there is one leader and more than half of the voting members are serving.
  returned: always
  type: bool
members:
  description: Server lines of the newest membership reported by a serving server.
  returned: always
  type: list
  elements: str
member_ids:
  description: IDs of those members.
  returned: always
  type: list
  elements: int
restart_order:
  description: Server names in rolling restart order, with the leader last.
  returned: always
  type: list
  elements: str
met:
  description: Whether the condition in O(wait_for) is met. If no condition is given, V(serving) is evaluated.
  returned: always
  type: bool
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.zookeeper.view import CONDITIONS, Address, as_summary, query_ensemble, wait_for

SERVER_SPEC = {
    "name": {"type": "str"},
    "host": {"type": "str", "required": True},
    "port": {"type": "int", "default": 2181},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "servers": {"type": "list", "elements": "dict", "required": True, "options": SERVER_SPEC},
            "wait_for": {"type": "str", "choices": list(CONDITIONS)},
            "must_serve": {"type": "list", "elements": "str"},
            "timeout": {"type": "float", "default": 60},
            "answer_timeout": {"type": "float", "default": 3},
        },
        supports_check_mode=True,
    )
    condition = module.params["wait_for"]
    must_serve = module.params["must_serve"]
    may_wait = bool(condition) and not module.check_mode
    addresses = [
        Address(server["name"] or server["host"], server["host"], server["port"]) for server in module.params["servers"]
    ]
    servers, left = wait_for(
        lambda: query_ensemble(addresses, module.params["answer_timeout"]),
        condition or "serving",
        must_serve if must_serve is not None else [address.name for address in addresses],
        module.params["timeout"] if may_wait else 0,
    )
    result = {**as_summary(servers), "met": not left}
    if left and may_wait:
        seconds = f"{module.params['timeout']:g} s"
        module.fail_json(msg=f"ensemble not {condition} within {seconds}: {'; '.join(left)}", **result)
    module.exit_json(**result)


if __name__ == "__main__":
    main()
