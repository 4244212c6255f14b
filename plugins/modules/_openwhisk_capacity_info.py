#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_capacity_info
short_description: Internal. Check that the NameNode deployments fit on the invoker nodes
description:
  - Gets the CPU and memory of an instance type from EC2 and subtracts what the EKS node, its add-ons and an invoker
    need. Fails unless one NameNode of every deployment can run at the same time.
  - Computes the most NameNodes of each deployment. Fails if the given limits do not fit, and warns if OpenWhisk can
    exceed them.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  instance_type:
    description: Instance type of the invoker nodes. Required without O(cluster_nodes).
    type: str
  nodes:
    description: Number of invoker nodes. Required with O(instance_type).
    type: int
  cluster_nodes:
    description:
      - The Node objects of a Kubernetes cluster. Their allocatable resources are used, and EC2 is not queried.
      - Nodes that are tainted, cordoned, not ready or not x86-64 Linux do not count, and are named in a warning.
    type: list
    elements: dict
  node_label:
    description: The C(openwhisk-role) of those O(cluster_nodes) that run NameNodes. If empty, all of them do.
    type: str
    default: ""
  installed_pool_memory_mb:
    description:
      - The invokers' pool in the installed release, or V(0). The returned one is not smaller merely because some
        O(cluster_nodes) are cordoned or not ready.
    type: int
    default: 0
  deployments:
    description: Number of NameNode deployments.
    type: int
    required: true
  kind:
    description: Runtime kind of the NameNode actions.
    type: str
    required: true
  memory_mb:
    description: Memory of a NameNode in MB.
    type: int
    required: true
  millicpus:
    description: CPU of a NameNode in millicores.
    type: int
    required: true
  runtimes:
    description: >-
      Runtime families, in the format of OpenWhisk's runtimes manifest. Their stem cells (prewarmed containers) also use
      capacity.
    type: dict
    default: {}
  invokers:
    description: Number of invokers.
    type: int
    required: true
  invoker_memory_mb:
    description: Memory of an invoker in MB.
    type: int
    default: 2048
  pool_memory_mb:
    description: Memory pool of an invoker in MB, if it is not the returned one.
    type: int
    default: 0
  prefix:
    description: Name of the actions without the deployment number.
    type: str
    default: namenode
  scheduler:
    description: Whether OpenWhisk's scheduler selects the invokers. Otherwise a hash of the action's name does.
    type: bool
    default: false
  concurrency:
    description:
      - Concurrent HTTP requests of a NameNode. V(0) selects V(4).
      - The module warns about more than V(50), because requests to the default NameNode image can then hang.
    type: int
    default: 0
  limit:
    description: The most NameNodes of a deployment. With V(0), the deployments share the capacity.
    type: int
    default: 0
  write_limit:
    description: The same for a write-only deployment. V(0) selects O(limit), or a share if that is V(0) too.
    type: int
    default: 0
  write_only_deployments:
    description: How many of the deployments in use are write-only. At least one is left for reads.
    type: int
    default: 0
  used_deployments:
    description: How many deployments the clients use. V(0) means all.
    type: int
    default: 0
  mixed_load:
    description: Whether reading and write-only deployments can be busy at once. If not, each kind may use all the room.
    type: bool
    default: true
  max_concurrency:
    description: The highest concurrency that OpenWhisk allows.
    type: int
    default: 100
  api_slots:
    description: Number of NDB's API slots that are left for λFS's NameNodes.
    type: int
  offers_file:
    description: >-
      Cache file of M(lambdafs.cluster._aws_preflight_info). EC2 is not queried for an instance type that is in the
      cache.
    type: path
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   namenodes: Number of NameNodes that fit on the nodes.
#   pool_memory_mb: Memory in MB that each invoker can allocate to actions.
#   concurrency: `concurrency`, or the selected one.
#   room: Number of NameNodes that the nodes, the invokers' pools and `api_slots` hold.
#   queue: The `concurrency`, and in `limits` the most NameNodes of each action.
#   node_selector (with `cluster_nodes`): Labels that keep pods off the `cluster_nodes` of another platform. Empty if no
#     untainted node has one.
#   namenode_size: `memory_mb` and `millicpus`.

import time

from ansible_collections.amazon.aws.plugins.module_utils.botocore import get_aws_connection_info
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.account import Account, AwsCallError
from ..module_utils.aws.response_cache import load
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.capacity import Nodes, room_for_actions
from ..module_utils.openwhisk.capacity_plan import capacity_plan
from ..module_utils.openwhisk.cluster_nodes import cluster_plan

ARGUMENT_SPEC = {
    "instance_type": {"type": "str"},
    "nodes": {"type": "int"},
    "cluster_nodes": {"type": "list", "elements": "dict"},
    "node_label": {"type": "str", "default": ""},
    "installed_pool_memory_mb": {"type": "int", "default": 0},
    "deployments": {"type": "int", "required": True},
    "kind": {"type": "str", "required": True},
    "memory_mb": {"type": "int", "required": True},
    "millicpus": {"type": "int", "required": True},
    "runtimes": {"type": "dict", "default": {}},
    "invokers": {"type": "int", "required": True},
    "invoker_memory_mb": {"type": "int", "default": 2048},
    "pool_memory_mb": {"type": "int", "default": 0},
    "prefix": {"type": "str", "default": "namenode"},
    "scheduler": {"type": "bool", "default": False},
    "concurrency": {"type": "int", "default": 0},
    "limit": {"type": "int", "default": 0},
    "write_limit": {"type": "int", "default": 0},
    "write_only_deployments": {"type": "int", "default": 0},
    "used_deployments": {"type": "int", "default": 0},
    "mixed_load": {"type": "bool", "default": True},
    "max_concurrency": {"type": "int", "default": 100},
    "api_slots": {"type": "int"},
    "offers_file": {"type": "path"},
}


def nodes_of(module: AnsibleAWSModule) -> Nodes:
    """The invoker nodes, with the capacity that EC2 reports for their instance type.

    Raises:
        AwsCallError: EC2 cannot be queried, or the instance type does not exist.
    """
    given = module.params
    region, endpoint_url, connection = get_aws_connection_info(module)
    offers = load(given["offers_file"], region or "", time.time(), "offers")["offers"].values()
    known = [item for offer in offers for item in offer.get("describe_instance_types", {}).get("items", [])]
    types = [item for item in known if item["InstanceType"] == given["instance_type"]]
    if not types:
        account = Account(region or "", endpoint_url, connection)
        wanted = [{"Name": "instance-type", "Values": [given["instance_type"]]}]
        types = account.read("ec2", "describe_instance_types", "InstanceTypes", Filters=wanted)
    if not types:
        raise AwsCallError(
            f"instance type {given['instance_type']} does not exist in {region}; expected a valid instance type"
        )
    room = room_for_actions(types[0], given["invoker_memory_mb"])
    return Nodes(given["instance_type"], given["nodes"], room)


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(
        argument_spec=ARGUMENT_SPEC,
        required_one_of=[("instance_type", "cluster_nodes")],
        required_together=[("instance_type", "nodes")],
        supports_check_mode=True,
    )
    given = module.params
    try:
        if given["cluster_nodes"] is None:
            result, warnings = capacity_plan(given, lambda: nodes_of(module))
        else:
            result, warnings = cluster_plan(given)
    except (AwsCallError, ValueError) as error:
        module.fail_json(msg=str(error))
    for warning in warnings:
        module.warn(warning)
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
