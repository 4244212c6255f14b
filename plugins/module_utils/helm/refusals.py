# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the load balancers, volumes and pods that AWS or Kubernetes refuses to create. Only events report that."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from ..common.kubernetes import Object, name_of
from .events import last_warning, one_line
from .pods import phase

WORKLOADS = ("statefulsets", "daemonsets", "replicasets")
_WITHOUT_BALANCER = (
    "To continue without one, add `eks_openwhisk_ingress_type: NodePort` to your settings and run site.yml; see "
    '"Without a load balancer" in docs/openwhisk_api.md'
)


@dataclass(frozen=True)
class _Rule:
    """Matches the warning of a refusal, which is permanent once it has lasted `seconds`. The match is quoted."""

    pattern: str
    advice: str
    seconds: int = 0


_RULES = {
    "load balancer": (
        _Rule(
            r"OperationNotPermitted: .*?(?= status code:|$)",
            "Only AWS Support can lift this restriction: open a support case under Account and billing at "
            f"https://console.aws.amazon.com/support/home, and quote that message. {_WITHOUT_BALANCER}",
        ),
        _Rule(
            r"TooManyLoadBalancers: .*?(?= status code:|$)",
            f"Raise the quota Classic Load Balancers per Region in Service Quotas. {_WITHOUT_BALANCER}",
        ),
    ),
    "volume": (
        _Rule(r"storageclass\S* \S+ not found", "Create the StorageClass, or correct eks_openwhisk_storage_class", 30),
        _Rule(r"VolumeLimitExceeded: .*", "Raise the quota of EBS storage in Service Quotas", 30),
    ),
    # The rule waits 90 s, because a terminating pod still counts towards a ResourceQuota
    "pods": (
        _Rule(
            r"(exceeded quota|failed quota|violates PodSecurity|admission webhook \S+ denied).*",
            "Change that policy of the cluster",
            90,
        ),
    ),
}


@dataclass(frozen=True)
class Obstacle:
    """Why an object lacks its load balancer, volume or pods.

    The obstacle counts as permanent after `seconds`, or never if `seconds` is None.
    """

    summary: str
    cause: str
    seconds: int | None


def obstacles(objects: Iterable[Object], events: Sequence[Object]) -> Iterator[Obstacle]:
    """Yield an obstacle for each Service, claim or workload that lacks something and has a warning event."""
    for item in objects:
        if (lacking := lacks(item)) and (event := last_warning(item, events)):
            subject = f"{event['involvedObject'].get('kind')} {name_of(item)}"
            message = " ".join((event.get("message") or "").split())
            for rule in _RULES[lacking]:
                if quote := re.search(rule.pattern, message):
                    cause = f'{subject} reports "{quote[0]}". {rule.advice}'
                    yield Obstacle(f"the request for its {lacking} was refused", cause, rule.seconds)
                    break
            else:
                yield Obstacle("", f"{subject} lacks its {lacking}: {one_line(event)}", None)


def rollout_is_refused(objects: Sequence[Object], events: Sequence[Object]) -> bool:
    """Whether one of the objects has an obstacle that is permanent from the start."""
    return any(one.seconds == 0 for one in obstacles(objects, events))


def lacks(item: Object) -> str:
    """Return what a Service, claim or workload still waits for, or an empty string.

    The kind is inferred from the fields, because the items of a Kubernetes list have no `kind`.
    """
    spec, status = item.get("spec", {}), item.get("status", {})
    if item["metadata"].get("deletionTimestamp"):
        return ""
    if spec.get("type") == "LoadBalancer":
        return "" if status.get("loadBalancer", {}).get("ingress") else "load balancer"
    if "accessModes" in spec:
        return "volume" if phase(item) == "Pending" else ""
    if "desiredNumberScheduled" in status:
        return "pods" if status["currentNumberScheduled"] < status["desiredNumberScheduled"] else ""
    return "pods" if status.get("replicas", 0) < spec.get("replicas", 0) else ""
