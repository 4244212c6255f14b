# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A host's place in the deployment, from its variables. The ID of its server derives from its index in the tier."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def own_host(variables: Mapping[str, Any]) -> Mapping[str, Any]:
    """What the role own_hosts has found about one of the user's own machines; empty for an EC2 instance."""
    return dict(variables.get("__lambdafs_host", {}))


def tier_index(variables: Mapping[str, Any], group: str) -> str:
    """The index as text. An EC2 instance has one tier; one of the user's own machines may have several."""
    own = own_host(variables).get("indexes", {})
    if group == "ndb_sql" and group not in own:  # without hosts of their own, SQL nodes run beside management servers
        group = "ndb_mgmd"
    return str(own.get(group, variables.get("lambdafs_index", "")))
