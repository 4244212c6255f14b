#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: zookeeper_tree
version_added: 0.1.0
short_description: Create the znodes of the NameNode deployments
description:
  - Creates C(/namenodeN) with the children C(permanent), C(guest), C(ACK) and C(INV) for every deployment, over one
    connection.
  - In check mode, reports which of them are missing.
  - M(community.general.znode) needs a task and a session for each znode, and does not check for live NameNodes before
    it deletes a tree.
author:
  - lambdafs.cluster developers (@lambdafs)
requirements:
  - kazoo
options:
  hosts:
    description: Servers to connect to, C(host:port) separated by commas.
    type: str
    default: localhost:2181
  count:
    description: Number of deployments. They are numbered from 0.
    type: int
    required: true
  prefix:
    description: Name of a deployment's root znode without its number.
    type: str
    default: namenode
  prune:
    description:
      - Whether to remove the trees of deployments whose number is O(count) or higher.
      - A tree with a live NameNode, that is, with a child under C(permanent) or C(guest) or with an ephemeral znode, is
        never removed. In that case the module fails without making changes.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for a session.
    type: float
    default: 15
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = r"""
- name: Create the znodes for twenty deployments
  lambdafs.cluster.zookeeper_tree:
    count: 20

- name: Scale down to ten deployments
  lambdafs.cluster.zookeeper_tree:
    count: 10
    prune: true
"""

RETURN = r"""
created:
  description: Paths that were created, or would be created in check mode.
  returned: success
  type: list
  elements: str
removed:
  description: Paths that were removed, or would be removed in check mode.
  returned: success
  type: list
  elements: str
wanted:
  description: Number of znodes that the deployments need, including the roots.
  returned: success
  type: int
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.zookeeper.kazoo import ConnectionFailed, require_kazoo, session
from ..module_utils.zookeeper.tree import KazooTree, LiveNameNodes, TreePlan, apply_plan, make_plan, wanted_paths


def run(module: AnsibleModule) -> TreePlan:
    """Compute the plan, and apply it unless in check mode."""
    values = module.params
    with session(values["hosts"], values["timeout"]) as client:
        tree = KazooTree(client)
        plan = make_plan(tree, values["prefix"], values["count"], values["prune"])
        if not module.check_mode:
            apply_plan(tree, plan)
    return plan


@reports_errors
def main() -> None:
    """Run and report."""
    module = AnsibleModule(
        argument_spec={
            "hosts": {"type": "str", "default": "localhost:2181"},
            "count": {"type": "int", "required": True},
            "prefix": {"type": "str", "default": "namenode"},
            "prune": {"type": "bool", "default": False},
            "timeout": {"type": "float", "default": 15},
        },
        supports_check_mode=True,
    )
    require_kazoo(module)
    try:
        plan = run(module)
    except (ConnectionFailed, LiveNameNodes) as error:
        module.fail_json(msg=str(error))
    created = list(plan.create)
    module.exit_json(
        changed=bool(created or plan.removed),
        created=created,
        removed=plan.removed,
        wanted=len(wanted_paths(module.params["prefix"], module.params["count"])),
        diff={
            "before": "".join(f"{path}\n" for path in plan.removed),
            "after": "".join(f"{path}\n" for path in created),
        },
    )


if __name__ == "__main__":
    main()
