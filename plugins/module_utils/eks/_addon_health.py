# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Judges add-ons by their pods where the status is stale: EKS keeps DEGRADED for up to 15 minutes. No I/O."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ansible_collections.lambdafs.cluster.plugins.module_utils._advice import kubectl
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import Answer, state_problem

_WORKLOADS = {
    "aws-ebs-csi-driver": (("Deployment", "ebs-csi-controller"), ("DaemonSet", "ebs-csi-node")),
    "coredns": (("Deployment", "coredns"),),
    "kube-proxy": (("DaemonSet", "kube-proxy"),),
    "vpc-cni": (("DaemonSet", "aws-node"),),
}


def addon_health(addons: Sequence[Answer], names: Iterable[str]) -> dict[str, list[object]]:
    """Return the names of the add-ons that are still `awaited`, the `problems`, and the `workloads` to check instead.

    Args:
        addons: what eks_addon_info lists.
        names: the expected add-ons.
    """
    doubtful = {one["addon_name"] for one in addons if _only_lacks_pods(one)}
    judged = {one["addon_name"]: one for one in addons if one["addon_name"] not in doubtful}
    problems = (state_problem("add-on", name, judged.get(name)) for name in names if name not in doubtful)
    return {
        "awaited": [name for name, one in judged.items() if one["status"] in ("CREATING", "UPDATING", "DEGRADED")],
        "problems": list(filter(None, problems)),
        "workloads": [{"kind": kind, "name": name} for addon in sorted(doubtful) for kind, name in _WORKLOADS[addon]],
    }


def _only_lacks_pods(addon: Answer) -> bool:
    codes = {issue.get("code") for issue in addon.get("health", {}).get("issues", [])}
    is_known = addon["addon_name"] in _WORKLOADS
    return is_known and addon["status"] == "DEGRADED" and codes <= {"InsufficientNumberOfReplicas"}


def workload_problem(result: Answer, kubeconfig: str = "") -> str:
    """Return the message for an add-on's workload that lacks pods, or an empty string.

    Args:
        result: of k8s_info, with the workload as its `item`.
        kubeconfig: for the suggested command.
    """
    workload = result["item"]
    title = f"{workload['kind']} {workload['name']} of a DEGRADED add-on"
    advice = f"see {kubectl(kubeconfig, 'get pods,events --namespace kube-system')}"
    if not result.get("resources"):
        return f"{title} was not found; expected it in kube-system; {advice}"
    (found,) = result["resources"]
    status = found.get("status", {})
    if workload["kind"] == "Deployment":
        wanted, counts = found["spec"]["replicas"], ("availableReplicas", "updatedReplicas")
    else:
        wanted, counts = status.get("desiredNumberScheduled", 0), ("numberAvailable", "updatedNumberScheduled")
    is_observed = status.get("observedGeneration") == found["metadata"]["generation"]
    available = min(status.get(key, 0) for key in counts) if is_observed else 0
    wanted = max(wanted, 1)
    return "" if available >= wanted else f"{title} has {available} available pods; expected {wanted}; {advice}"
