"""The effect of NetworkPolicies on connections that come from no pod, such as those of the API server's proxy."""

from __future__ import annotations

from collections.abc import Sequence

from lab.kubernetes.api import Object
from lab.kubernetes.scheduling import label_selector_matches


def is_isolated(pod: Object, policies: Sequence[Object]) -> bool:
    """Whether policies of the pod's namespace select it, and none of them admits every source."""
    labels = pod["metadata"].get("labels") or {}
    specs = [one["spec"] for one in policies if "Ingress" in one["spec"]["policyTypes"]]
    selecting = [spec for spec in specs if label_selector_matches(spec["podSelector"], labels)]
    return bool(selecting) and all(rule.get("from") for spec in selecting for rule in spec.get("ingress") or [])
