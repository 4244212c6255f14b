"""How long the lab's EKS takes for what is done at once on one machine."""

from __future__ import annotations

import os

CHANGE_SECONDS = float(os.environ.get("LAMBDAFS_LAB_EKS_SECONDS", "2"))
"""How long node groups, add-ons and updates stay in a state such as CREATING or UPDATING, at least."""

CREATION_SECONDS = float(os.environ.get("LAMBDAFS_LAB_CLUSTER_SECONDS", "0"))
"""How long a cluster stays in the state CREATING, at least."""

STALE_SECONDS = float(os.environ.get("LAMBDAFS_LAB_ADDON_SECONDS", "900"))
"""How long an add-on stays DEGRADED after its pods are available. Users of EKS report up to 15 minutes."""
