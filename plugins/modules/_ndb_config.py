#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_config
short_description: Internal. Write the configuration of an NDB cluster on a management server
description:
  - Generates C(config.ini) from nodes and parameters, compares it with the management server's running configuration,
    and reports which type of restart each change needs.
  - Unset parameters are sized for the data nodes' VMs, and the limits on schema objects are sized for the number of
    deployments.
  - Data nodes that are added to an existing cluster are written with C(NodeGroup=65536), so that they start without a
    node group. The line is removed once they have one.
  - Fails before any change if the configuration cannot be applied to a running cluster. See O(confirm_restart).
  - Rejects a smaller C(DataMemory) that would leave less than C(MinFreePct) plus 5 % free on a data node. If no data
    node is started, it needs O(confirm_restart=system).
  - Saves the file that the data nodes run with as C(config.ini.previous) before it replaces it.
  - The file is installed only after C(ndb_mgmd --print-full-config) has validated it.
  - After the first start, automatically sized parameters keep their values if changing them would need an initial
    restart. A warning lists those that no longer fit the VMs.
  - A running cluster can be upgraded to O(version) only if that skips no release on MySQL's upgrade path.
  - Runs on a management server's VM.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  path:
    description: Path of C(config.ini).
    type: path
    required: true
  nodes:
    description: Nodes of the cluster, as returned by the filter C(_describe_nodes).
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name for messages and comments.
        type: str
        required: true
      id:
        description: Node ID.
        type: int
        required: true
      kind:
        description: Type of the node.
        type: str
        choices: [mgmd, datanode, sql]
        required: true
      host:
        description: Address of the node.
        type: str
        required: true
  replicas:
    description: Number of copies of each row.
    type: int
    default: 2
  parameters:
    description:
      - Data node parameters, by their NDB names.
      - For an empty value, the module sizes the parameter or the NDB default applies.
    type: dict
    default: {}
  memory_mb:
    description: Memory of the smallest data node VM in MiB. V(0) means unknown, and disables automatic sizing.
    type: int
    default: 0
  resize_to_mib:
    description:
      - Nominal memory in MiB of an instance type that the data nodes are about to get. Use it in check mode.
      - The running and the desired configuration must fit that type. If O(memory_mb) is V(0), it is derived from this.
    type: int
    default: 0
  cpus:
    description: Number of CPUs of the smallest data node VM.
    type: int
    default: 0
  deployments:
    description: >-
      Number of NameNode deployments to size the limits on schema objects for. They always allow at least 200.
    type: int
    default: 20
  port:
    description: Port of the management servers.
    type: int
    default: 1186
  data_dir:
    description: Directory for the management server's logs.
    type: path
    required: true
  config_dir:
    description: >-
      Directory of the configuration cache. An existing cache shows that the management server has run before.
    type: path
    required: true
  data_node_ids:
    description:
      - IDs of the data nodes that have data on disk. Used only if no management server is running and this one has lost
        its files. The new configuration must then be compatible with O(kept).
    type: list
    elements: int
    default: []
  data_node_disks:
    description:
      - By host, C(room_mb) and C(has_data) as M(lambdafs.cluster._ndb_datanode_info) returns them. An optional
        C(setting) names the variable with the volume's size in GiB.
      - Parameters whose checkpoints and redo log do not fit are rejected, unless the node has data and does not grow.
    type: dict
    default: {}
  data_node_memory:
    description:
      - By host, its memory in MiB.
      - Parameters that do not fit are rejected, unless the node has data and does not grow.
    type: dict
    default: {}
  kept:
    description: Content of a saved copy of C(config.ini). See C(content).
    type: str
    default: ''
  confirm_new:
    description: Whether data nodes that have data may get a new configuration when no previous one is available.
    type: bool
    default: false
  datanode_data_dir:
    description: Data directory of the data nodes.
    type: path
    required: true
  datanode_port:
    description: Port of the data nodes. With V(0), NDB chooses a free port.
    type: int
    default: 0
  reserved_data_nodes:
    description: >-
      Number of node IDs, starting at 3, that are reserved for data nodes. A lower number leaves more API slots for the
      file systems.
    type: int
    default: 142
  shared_arbitrator:
    description: Whether a management server may be on a data node's host.
    type: bool
    default: false
  program:
    description: Path of C(ndb_mgmd). If omitted, the file is not validated and is compared as text only.
    type: path
  version:
    description: >-
      The NDB version that will be installed, if known. If O(program) is installed, its version is used instead.
    type: str
    default: ''
  host:
    description: Address of this VM's management server.
    type: str
    default: localhost
  reload:
    description: Whether to reload the file if the management server is running with a different configuration.
    type: bool
    default: false
  confirm_restart:
    description:
      - The most disruptive type of restart that a change may require.
      - A change that requires more is rejected. V(initial) erases the data nodes' files; the module itself never
        performs that restart.
      - Changing the number of replicas, removing data nodes, and assigning an address to a different node ID are always
        rejected. So is another address for a connected data node, or for one of two management servers.
    type: str
    choices: [node, system, initial]
    default: node
  owner:
    description: Owner of the file.
    type: str
    default: root
  group:
    description: Group of the file.
    type: str
    default: root
  answer_timeout:
    description: Seconds to wait for each response from the management server.
    type: float
    default: 10
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   restart: The most disruptive type of data node restart that the changes require. `none` before the first start.
#   changes: Differences between the desired configuration and the running, or most recently running, configuration.
#   report: Lines for the user on the changes that restart the data nodes. Empty if there are none.
#   newcomers: IDs of the data nodes that will start without a node group.
#   parameters: All data node parameters in the file.
#   needed_memory_mb: Estimated memory that a data node with these parameters needs, in MiB.
#   needed_disk_gib: Estimated disk space for the checkpoints and redo log of such a data node, in GiB.
#   in_place: Whether the file was already up to date, and this VM's management server was already running with it.
#   content: The content of the file.
#   reloaded: Whether the management server reloaded the file, or would reload it in check mode.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.config_apply import configure
from ..module_utils.ndb.config_earlier import Refused

NODE_SPEC = {
    "name": {"type": "str", "required": True},
    "id": {"type": "int", "required": True},
    "kind": {"type": "str", "choices": ["mgmd", "datanode", "sql"], "required": True},
    "host": {"type": "str", "required": True},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "nodes": {"type": "list", "elements": "dict", "required": True, "options": NODE_SPEC},
            "replicas": {"type": "int", "default": 2},
            "parameters": {"type": "dict", "default": {}},
            "memory_mb": {"type": "int", "default": 0},
            "resize_to_mib": {"type": "int", "default": 0},
            "cpus": {"type": "int", "default": 0},
            "deployments": {"type": "int", "default": 20},
            "port": {"type": "int", "default": 1186},
            "data_dir": {"type": "path", "required": True},
            "config_dir": {"type": "path", "required": True},
            "data_node_ids": {"type": "list", "elements": "int", "default": []},
            "data_node_disks": {"type": "dict", "default": {}},
            "data_node_memory": {"type": "dict", "default": {}},
            "kept": {"type": "str", "default": ""},
            "confirm_new": {"type": "bool", "default": False},
            "datanode_data_dir": {"type": "path", "required": True},
            "datanode_port": {"type": "int", "default": 0},
            "reserved_data_nodes": {"type": "int", "default": 142},
            "shared_arbitrator": {"type": "bool", "default": False},
            "program": {"type": "path"},
            "version": {"type": "str", "default": ""},
            "host": {"type": "str", "default": "localhost"},
            "reload": {"type": "bool", "default": False},
            "confirm_restart": {"type": "str", "choices": ["node", "system", "initial"], "default": "node"},
            "owner": {"type": "str", "default": "root"},
            "group": {"type": "str", "default": "root"},
            "answer_timeout": {"type": "float", "default": 10},
        },
        supports_check_mode=True,
    )
    try:
        result = configure(module)
    except Refused as failure:
        module.fail_json(msg=str(failure))
    for sentence in result.pop("unfit"):
        module.warn(sentence)
    module.exit_json(**result)


if __name__ == "__main__":
    main()
