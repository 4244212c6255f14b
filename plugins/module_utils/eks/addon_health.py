# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Judges add-ons by their pods, because EKS keeps the status DEGRADED for up to 15 minutes after recovery. No I/O."""

from __future__ import annotations

from collections.abc import Iterator

from ..common.advice import kubectl
from .health import Answer

_WORKLOADS = {
    "aws-ebs-csi-driver": (("Deployment", "ebs-csi-controller"), ("DaemonSet", "ebs-csi-node")),
    "coredns": (("Deployment", "coredns"),),
    "kube-proxy": (("DaemonSet", "kube-proxy"),),
    "vpc-cni": (("DaemonSet", "aws-node"),),
}
# Health issues that need manual action
_REFUSALS = frozenset(
    {
        "AccessDenied",
        "AddonPermissionFailure",
        "AddonSubscriptionNeeded",
        "AdmissionRequestDenied",
        "ConfigurationConflict",
        "UnsupportedAddonModification",
    }
)
_STARTING = ("ContainerCreating", "PodInitializing")


def workloads_of(name: str) -> tuple[tuple[str, str], ...]:
    """Return the kind and name of each workload of an add-on in kube-system; none for an unknown add-on."""
    return _WORKLOADS.get(name, ())


def only_lacks_pods(addon: Answer) -> bool:
    """Return whether an add-on, as eks_addon_info lists it, is DEGRADED only because it has too few pods."""
    is_known = addon["addon_name"] in _WORKLOADS
    return is_known and addon["status"] == "DEGRADED" and _codes(addon) <= {"InsufficientNumberOfReplicas"}


def is_refused(addon: Answer) -> bool:
    """Return whether EKS reports a health issue of an add-on that needs manual action."""
    return bool(_codes(addon) & _REFUSALS)


def _codes(addon: Answer) -> set[str]:
    return {issue.get("code") for issue in addon.get("health", {}).get("issues", [])}


def pod_obstacles(pod: Answer) -> Iterator[str]:
    """Yield Kubernetes' message for each cause that keeps a pod from becoming ready. A normal start has none."""
    status = pod.get("status", {})
    for condition in status.get("conditions", []):
        if condition.get("reason") == "Unschedulable":
            yield f"Unschedulable: {condition.get('message', 'no message')}"
    for container in [*status.get("initContainerStatuses", []), *status.get("containerStatuses", [])]:
        waiting = container.get("state", {}).get("waiting", {})
        crash = container.get("lastState", {}).get("terminated")
        if crash and not container.get("ready"):
            yield f"container {container['name']} exited with code {crash['exitCode']}"
        elif waiting.get("reason", _STARTING[0]) not in _STARTING:
            yield f"container {container['name']} is in {waiting['reason']}: {waiting.get('message', 'no message')}"


def workload_problem(kind: str, name: str, found: Answer | None, kubeconfig: str = "") -> str:
    """Return the message for an add-on's workload that lacks pods, or an empty string.

    Args:
        kind: Deployment or DaemonSet.
        name: the workload's name.
        found: the object, or None if it does not exist.
        kubeconfig: for the suggested command.
    """
    title = f"{kind} {name} of a DEGRADED add-on"
    advice = f"see {kubectl(kubeconfig, 'get pods,events --namespace kube-system')}"
    if not found:
        return f"{title} was not found; expected it in kube-system; {advice}"
    status = found.get("status", {})
    if kind == "Deployment":
        wanted, counts = found["spec"]["replicas"], ("availableReplicas", "updatedReplicas")
    else:
        wanted, counts = status.get("desiredNumberScheduled", 0), ("numberAvailable", "updatedNumberScheduled")
    is_observed = status.get("observedGeneration") == found["metadata"]["generation"]
    available = min(status.get(key, 0) for key in counts) if is_observed else 0
    wanted = max(wanted, 1)
    return "" if available >= wanted else f"{title} has {available} available pods; expected {wanted}; {advice}"
