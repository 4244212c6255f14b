# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: _aws
short_description: Internal filters for AWS resources
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._shortage import launch_shortage, start_shortage
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._tiers import components
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks._tier_plan import tier_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._power_plan import (
    instances_of,
    still_running,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._tag_drift import tag_drift
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._tier_settings import vm_tiers
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._volume_plan import volume_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment._resources import select_group, tagged
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam._policies import policies
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam._role_plan import iam_role_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network._plan import network_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network._security_group_plan import (
    security_group_plan,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing._pending import pending_sizing
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing._tags import still_valid
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.tags._plan import (
    kept_tags,
    record_additions,
    removed_names,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown._summary import teardown_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline._duration import estimate_line, parse_duration
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline._policies import deadline_policies
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._stop_plan import node_stop_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._inventory_freshness import inventory_is_current
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._operator_keys import (
    key_changes,
    operator_keys,
    user_data,
)


class FilterModule:
    """Registers the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "_components": components,
            "_deadline_estimate": estimate_line,
            "_deadline_policies": deadline_policies,
            "_deadline_seconds": parse_duration,
            "_iam_policies": policies,
            "_iam_role_plan": iam_role_plan,
            "_instances_of": instances_of,
            "_inventory_is_current": inventory_is_current,
            "_kept_tags": kept_tags,
            "_network_plan": network_plan,
            "_operator_key_changes": key_changes,
            "_operator_keys": operator_keys,
            "_operator_user_data": user_data,
            "_own_group": select_group,
            "_pending_sizing": pending_sizing,
            "_remembered_settings": still_valid,
            "_removed_tags": removed_names,
            "_security_group_plan": security_group_plan,
            "_node_stop_plan": node_stop_plan,
            "_launch_shortage": launch_shortage,
            "_start_shortage": start_shortage,
            "_still_running": still_running,
            "_tag_drift": tag_drift,
            "_tag_record_additions": record_additions,
            "_tagged": tagged,
            "_teardown_plan": teardown_plan,
            "_tier_plan": tier_plan,
            "_vm_tiers": vm_tiers,
            "_volume_plan": volume_plan,
        }
