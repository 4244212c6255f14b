# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides how to remove the instances of each node group. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Sequence

from ..common.aws_resources import Resource

UNRECOVERABLE = ("CREATE_FAILED", "DELETE_FAILED", "FAILED")
"""States of a cluster, node group or add-on in which EKS accepts only its deletion."""


def node_stop_plan(groups: Sequence[Resource]) -> dict[str, list[Resource]]:
    """Classify the node groups for stop.yml as `delete`, `scale` (to zero), `busy` or `stuck`.

    A busy group is being created or updated. A stuck group has failed, and lacks the deployment's tags. `released`
    lists the groups that will not replace a terminated instance.
    """
    plan: dict[str, list[Resource]] = {key: [] for key in ("delete", "scale", "busy", "stuck", "released")}
    for group in groups:
        if group["status"] in UNRECOVERABLE:
            keys = ["delete", "released"] if group["is_tagged"] else ["stuck"]
        elif group["status"] in ("CREATING", "UPDATING") and group["scaling_config"]["desired_size"]:
            keys = ["busy"]
        else:
            keys = ["released"] if group["status"] == "DELETING" else ["scale", "released"]
        for key in keys:
            plan[key].append(group)
    return plan
