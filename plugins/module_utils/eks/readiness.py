# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Waits for node groups, their nodes and add-ons, and fails early if one reports a permanent problem."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import UTC, datetime, timedelta
from typing import Any, NamedTuple

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..common.aws_calls import LISTING_TIMEOUT, Item, read
from ..common.aws_modules import snake_cased
from ..common.kubernetes import KubernetesError, Release
from ..common.launch_failures import FAILED, status_message
from ..common.polling import poll
from .addon_health import is_refused, only_lacks_pods, pod_obstacles, workload_problem, workloads_of
from .health import Answer, node_problems, state_problem
from .launches import Launches
from .nodegroup import describe_nodegroup

_INTERVAL = 5.0
_IN_PROGRESS = ("CREATING", "UPDATING")
# How long a node may take to join. EKS allows the instances of a new node group the same time
_JOIN_TIME = timedelta(minutes=15)
# How long an add-on's pods may fail: the kubelet's longest back-off. Pods crash until DNS works and their IAM role has
# propagated
_OBSTACLE_SECONDS = 300
_OUTAGE_SECONDS = 60


class Finding(NamedTuple):
    """Why a node group or add-on is not ready. `patience` is the seconds to tolerate that; None for the whole wait."""

    problem: str
    patience: float | None = None


def await_readiness(task: Any) -> dict[str, Any]:
    """Return the result of the module _eks_wait. In check mode, it only reads the node groups.

    Raises AnsibleAWSError with one line for each problem.
    """
    cluster = _Cluster(task)
    if task.check_mode:
        cluster.read_groups()
    else:
        _wait(cluster.group_findings, task.params["timeout"])
        _wait(cluster.addon_findings, task.params["timeout"])
    return {"changed": False, "nodegroups": [group for group in cluster.groups.values() if group]}


def _wait(inspect: Callable[[], dict[str, Finding]], timeout: float) -> None:
    """Poll until there are no findings. Raise an error if one lasts longer than its `patience` or the timeout."""
    since: dict[tuple[str, float], datetime] = {}

    def findings() -> dict[str, Finding]:
        try:
            return inspect()
        except KubernetesError as error:
            problem = f"Kubernetes does not answer ({error}); expected its API; check your access, and run again"
            return {"": Finding(problem, _OUTAGE_SECONDS)}

    def lasting(found: dict[str, Finding]) -> list[str]:
        nonlocal since
        now = datetime.now(UTC)
        keys = [(name, one.patience) for name, one in found.items() if one.patience is not None]
        since = {key: since.get(key, now) for key in keys}
        return [found[name].problem for name, limit in keys if (now - since[name, limit]).total_seconds() >= limit]

    if found := poll(findings, lambda found: not found or bool(lasting(found)), timeout, _INTERVAL):
        raise AnsibleAWSError("\n".join(lasting(found) or [one.problem for one in found.values()]))


class _Cluster:
    """The node groups and add-ons that the module's options name."""

    def __init__(self, task: Any) -> None:
        self._params = task.params
        self._eks = task.client("eks")
        self._launches = Launches(task.client)
        self.groups: dict[str, Item | None] = {}

    def _kubernetes(self) -> Release:
        """Return a new Kubernetes client. It is not cached, because a token expires during a long wait."""
        return Release(self._params["kubeconfig"], "kube-system", "")

    def read_groups(self) -> None:
        self.groups = {
            name: snake_cased(describe_nodegroup(self._eks, self._params["cluster_name"], name))
            for name in self._params["nodegroups"]
        }

    def group_findings(self) -> dict[str, Finding]:
        self.read_groups()
        is_active = any(group and group["status"] == "ACTIVE" for group in self.groups.values())
        nodes = self._kubernetes().select("/api/v1/nodes", "") if is_active and self._params["kubeconfig"] else None
        found = {name: self._group_finding(name, group, nodes) for name, group in self.groups.items()}
        return {name: finding for name, finding in found.items() if finding}

    def _group_finding(self, name: str, group: Item | None, nodes: Iterable[Answer] | None) -> Finding | None:
        problem = state_problem("node group", name, group)
        if group is None:
            return Finding(problem, LISTING_TIMEOUT)
        if not problem and nodes is not None:
            problem = "".join(node_problems(nodes, [group], self._params["kubeconfig"]))
        if not problem:
            return None
        has_failed = group["status"] not in ("ACTIVE", *_IN_PROGRESS)
        if has_failed and group.get("health", {}).get("issues"):
            return Finding(problem, 0)
        activities = self._launches.activities(group)
        if refusal := self._launches.refusal(group, activities):
            return Finding(refusal, 0)
        if activities and activities[0]["StatusCode"] in FAILED:
            problem += f"; its Auto Scaling group reports: {status_message(activities[0])}"
        progress = max([group["modified_at"], *(one["StartTime"] for one in activities[:1])])
        is_stalled = group["status"] == "ACTIVE" and datetime.now(UTC) - progress > _JOIN_TIME
        return Finding(problem, 0 if has_failed or is_stalled else None)

    def addon_findings(self) -> dict[str, Finding]:
        found = {name: self._addon_finding(name) for name in self._params["addons"]}
        return {name: finding for name, finding in found.items() if finding}

    def _addon_finding(self, name: str) -> Finding | None:
        address = {"clusterName": self._params["cluster_name"], "addonName": name}
        addon = snake_cased(read(self._eks, "describe_addon", "addon", **address))
        problem = state_problem("add-on", name, addon)
        if addon is None:
            return Finding(problem, LISTING_TIMEOUT)
        if addon["status"] not in ("DEGRADED", *_IN_PROGRESS):
            return Finding(problem, 0) if problem else None
        lacking, obstacles = self._inspect_workloads(name)
        if only_lacks_pods(addon):
            problem = "; ".join(lacking)
        if problem and obstacles:
            return Finding(f"{problem}; its pods report: {'; '.join(obstacles)}", _OBSTACLE_SECONDS)
        return Finding(problem, _OBSTACLE_SECONDS if is_refused(addon) else None) if problem else None

    def _inspect_workloads(self, addon: str) -> tuple[list[str], list[str]]:
        """Return a message for each workload that lacks pods, and what hinders its pods."""
        api, lacking, obstacles = self._kubernetes(), [], set()
        for kind, name in workloads_of(addon):
            found = api.get(f"{kind.lower()}s/{name}")
            if problem := workload_problem(kind, name, found, self._params["kubeconfig"]):
                lacking.append(problem)
                labels = found["spec"]["selector"].get("matchLabels", {}) if found else {}
                pods = api.select("pods", ",".join(f"{key}={labels[key]}" for key in labels)) if labels else []
                obstacles |= {obstacle for pod in pods for obstacle in pod_obstacles(pod)}
        return lacking, sorted(obstacles)
