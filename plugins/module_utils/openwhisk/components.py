# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides which pods of OpenWhisk are ready but cannot work until they are restarted."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..common.kubernetes import Object, created, is_ready, name_of, started

ETCD, COUCHDB, CONTROLLER, SCHEDULER, NGINX, INVOKER = "etcd", "couchdb", "controller", "scheduler", "nginx", "invoker"
RESTART_ORDER = (CONTROLLER, SCHEDULER, NGINX, INVOKER)
COMPONENTS = (ETCD, COUCHDB, *RESTART_ORDER)
UP = "up"
KNOWN_POOLS = "lambdafs.cluster/invoker-pools"
"""An annotation of the controllers' StatefulSet: the value of `pools` when the controllers last started."""
_POOL = "CONFIG_whisk_containerPool_userMemory"


def pool_size(invokers: Object) -> str | None:
    """The size of each memory pool in the invokers' StatefulSet, with its unit."""
    containers = invokers.get("spec", {}).get("template", {}).get("spec", {}).get("containers", [])
    variables = {entry["name"]: entry.get("value") for one in containers for entry in one.get("env", [])}
    return variables.get(_POOL)


@dataclass(frozen=True)
class Components:
    """The workloads of a release and their pods, by component. Components that it lacks have no entry."""

    workloads: Mapping[str, Object]
    pods: Mapping[str, Sequence[Object]]
    controller_service: Object | None

    @property
    def pools(self) -> str:
        """The number and size of the invokers' memory pools."""
        invokers = self.workloads.get(INVOKER, {})
        return f"{invokers.get('spec', {}).get('replicas')} x {pool_size(invokers)}"

    @property
    def known_pools(self) -> str:
        """`pools` as last recorded, or an empty string."""
        return str(self.workloads.get(CONTROLLER, {}).get("metadata", {}).get("annotations", {}).get(KNOWN_POOLS, ""))

    def of(self, component: str) -> Sequence[Object]:
        """The pods of a component."""
        return self.pods.get(component, ())

    def running(self, component: str) -> list[Object]:
        """The pods of a component whose container is running."""
        return [pod for pod in self.of(component) if started(pod) is not None]

    def unready(self, components: Sequence[str]) -> list[str]:
        """Return those of the named components that have fewer ready pods than replicas."""
        return [
            name
            for name in components
            if name in self.workloads and sum(map(is_ready, self.of(name))) < self.workloads[name]["spec"]["replicas"]
        ]

    def stale(self, component: str) -> list[Object]:
        """The pods of a component in RESTART_ORDER that depend on something that was replaced after they started.

        The chart's etcd keeps no data across a restart, and its clients publish their keys only when a value changes.
        nginx resolves the address of the controller's Service only at startup. Without the scheduler, a controller
        never forgets an invoker, or the size that its pool had at first.
        """
        if component == CONTROLLER and SCHEDULER not in self.workloads and self.known_pools not in ("", self.pools):
            return self.running(CONTROLLER)
        if component == NGINX:
            return self._older(NGINX, created(self.controller_service) if self.controller_service else 0)
        return self._older(component, self._last_start(ETCD))

    def invoker_states(self, reported: Mapping[str, str]) -> dict[str, str]:
        """The state of each running invoker by its pod's name; empty if the controller does not list it.

        Args:
            reported: the controller's response, whose keys are `invokerN/POD`.
        """
        by_part = {part: state for key, state in reported.items() for part in key.split("/")}
        return {name_of(pod): by_part.get(name_of(pod), "") for pod in self.running(INVOKER)}

    def unhealthy_invokers(self, reported: Mapping[str, str]) -> list[Object]:
        """The invokers that the controller lists as not up."""
        states = self.invoker_states(reported)
        return [pod for pod in self.running(INVOKER) if states[name_of(pod)] not in (UP, "")]

    def may_become_healthy(self, reported: Mapping[str, str]) -> bool:
        """Whether an invoker that is not up may still be starting.

        With the scheduler, an invoker that started before CouchDB never retries, and so stays unhealthy.
        """
        early = self._older(INVOKER, self._last_start(COUCHDB)) if SCHEDULER in self.workloads else []
        stuck = [pod for pod in self.unhealthy_invokers(reported) if pod in early]
        return sum(state != UP for state in self.invoker_states(reported).values()) > len(stuck)

    def _last_start(self, component: str) -> float:
        return max((started(pod) or 0 for pod in self.of(component)), default=0)

    def _older(self, component: str, time: float) -> list[Object]:
        return [pod for pod in self.running(component) if (started(pod) or 0) < time]
