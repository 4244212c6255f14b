#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ndb_cluster_info
version_added: 0.1.0
short_description: Get the status of the nodes in an NDB cluster
description:
  - Queries all management servers in parallel through the NDB management protocol. No NDB binary or library is
    required.
  - Can wait until the cluster meets a condition.
  - If a login for an SQL node is given, also returns the memory usage and uptime of the data nodes from ndbinfo. Only
    this requires PyMySQL.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  connectstring:
    description: Management servers as C(host:port), separated by commas.
    type: str
    required: true
  wait_for:
    description:
      - The condition to wait for.
      - V(answering) means that a management server responds.
      - V(started) means that each data node in O(node_ids) is started.
      - V(stopped) means that no node in O(node_ids) is connected to the management server. The node's process may still
        be shutting down.
      - V(connected) means that each node in O(node_ids) is connected. Use it for SQL nodes and other API nodes.
      - If omitted, the module does not wait. In check mode it does not wait, and an unmet condition is not a failure.
    type: str
    choices: [answering, started, stopped, connected]
  node_ids:
    description: The nodes that O(wait_for) applies to. Defaults to all data nodes in the running configuration.
    type: list
    elements: int
    default: []
  generations:
    description: Whether to query each started data node for its running configuration.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for the condition.
    type: float
    default: 60
  answer_timeout:
    description: Seconds to wait for a connection, and for each response.
    type: float
    default: 5
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._ndb_login
"""

EXAMPLES = r"""
- name: Wait until two data nodes are started
  lambdafs.cluster.ndb_cluster_info:
    connectstring: 10.0.6.227:1186
    wait_for: started
    node_ids: [3, 4]
    timeout: 300

- name: Find the data nodes that run with an outdated configuration
  lambdafs.cluster.ndb_cluster_info:
    connectstring: 10.0.6.227:1186
    generations: true
  register: cluster
"""

RETURN = r"""
nodes:
  description:
    - All nodes in the running configuration, sorted by ID. Empty if no management server responds.
    - C(node_group) is null if the node has no node group. C(config_generation) is null if it was not requested.
    - With a login, each node also has C(uptime_s), C(data_memory_used_bytes), C(data_memory_bytes) and
      C(data_memory_usable_bytes), which omits the reserve C(MinFreePct). They are null except for data nodes.
  returned: always
  type: list
  elements: dict
  sample:
    - id: 3
      kind: datanode
      host: 10.0.4.10
      state: started
      connected: true
      start_phase: 0
      node_group: 0
      version: 9.7.4
      config_generation: 2
node_groups:
  description: IDs of the connected data nodes by node group. Nodes without a node group are listed under C(none).
  returned: always
  type: dict
  sample: {"0": [3, 4]}
managers:
  description: One entry per management server, in the order of O(connectstring).
  returned: always
  type: list
  elements: dict
  sample:
    - {host: 10.0.6.227, port: 1186, answers: true, detail: "", id: 1, config_generation: 2}
config_generation:
  description: Generation of the running configuration. Null if no management server responds.
  returned: always
  type: int
outdated_ids:
  description:
    - Started data nodes that must be restarted to apply the management server's configuration. Requires O(generations).
    - A node with an older generation is not listed if none of the settings that it reads has changed.
  returned: always
  type: list
  elements: int
stranded_ids:
  description:
    - The outdated data nodes that know a data node at another address or port, or all management servers at other
      addresses. They need a system restart instead of a rolling one. Requires O(generations).
  returned: always
  type: list
  elements: int
  version_added: 0.9.0
newcomer_ids:
  description:
    - Data nodes that the running configuration starts without a node group, because they were added to an existing
      cluster. Requires O(generations).
  returned: always
  type: list
  elements: int
live_ids:
  description: Connected data nodes, in any state.
  returned: always
  type: list
  elements: int
met:
  description: Whether the condition in O(wait_for) is met. If no condition is given, V(answering) is evaluated.
  returned: always
  type: bool
"""

import time
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.polling import poll
from ..module_utils.ndb.cluster_view import (
    CONDITIONS,
    Cluster,
    Configurations,
    as_summary,
    query_cluster,
    query_configurations,
    wait_for,
)
from ..module_utils.ndb.management import Address, ManagementError, parse_connectstring
from ..module_utils.ndb.memory import memory_by_node, with_memory
from ..module_utils.ndb.sql_connection import LOGIN_CHOICE, LOGIN_SPEC, SqlError, SqlServer, login_of, require_pymysql


class _Answer(NamedTuple):
    cluster: Cluster
    configurations: Configurations
    unmet: list[str]
    failure: str


def _query(addresses: Sequence[Address], values: Mapping[str, Any], timeout: float) -> _Answer:
    """Wait for the condition, then query the configurations. Repeats both if the management server fails in between."""
    deadline = time.monotonic() + timeout

    def attempt() -> _Answer:
        cluster, unmet = wait_for(
            lambda: query_cluster(addresses, values["answer_timeout"]),
            values["wait_for"] or "answering",
            values["node_ids"],
            deadline - time.monotonic(),
        )
        configurations, failure = Configurations(), ""
        if values["generations"] and cluster.view:
            try:
                configurations = query_configurations(cluster.view, values["answer_timeout"])
            except (OSError, ValueError, ManagementError) as error:
                failure = f"could not get the data nodes' configuration from {cluster.view.address}: {error}"
        return _Answer(cluster, configurations, unmet, failure)

    return poll(attempt, lambda answer: not answer.failure, timeout)


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "connectstring": {"type": "str", "required": True},
            "wait_for": {"type": "str", "choices": list(CONDITIONS)},
            "node_ids": {"type": "list", "elements": "int", "default": []},
            "generations": {"type": "bool", "default": False},
            "timeout": {"type": "float", "default": 60},
            "answer_timeout": {"type": "float", "default": 5},
            **LOGIN_SPEC,
        },
        mutually_exclusive=LOGIN_CHOICE,
        supports_check_mode=True,
    )
    values = module.params
    try:
        addresses = parse_connectstring(values["connectstring"])
    except ValueError as error:
        module.fail_json(msg=f"connectstring: {error}")
    may_wait = bool(values["wait_for"]) and not module.check_mode
    cluster, configurations, left, failure = _query(addresses, values, values["timeout"] if may_wait else 0)
    if failure:
        if not may_wait:
            module.fail_json(msg=failure)
        left.append(failure)
    result = {**as_summary(cluster, configurations), "met": not left}
    if values["login_socket"] or values["login_host"]:
        require_pymysql(module)
        try:
            result["nodes"] = with_memory(result["nodes"], memory_by_node(SqlServer(login_of(values))))
        except SqlError as error:
            module.fail_json(msg=str(error), **result)
    if left and may_wait:
        module.fail_json(msg=f"after {values['timeout']:g} s: " + "; ".join(left), **result)
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
