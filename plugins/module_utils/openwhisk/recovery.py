# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the components of a release, and restarts the pods that do not recover by themselves."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..common.advice import kubectl
from ..common.kubernetes import KubernetesError, Object, Release, is_ready, name_of
from ..common.polling import poll
from .components import COMPONENTS, CONTROLLER, COUCHDB, ETCD, INVOKER, KNOWN_POOLS, RESTART_ORDER, Components
from .database import EMPTY, UNKNOWN, read_state

# Seconds to wait for CouchDB and the invokers to work once their pods are ready: they have no readiness probe
_COUCHDB_STARTUP_SECONDS = 60
_INVOKER_STARTUP_SECONDS = 120


@dataclass
class Recovery:
    """The state of the database, the reason if it is unknown, and the names of the pods that were restarted."""

    database: str = UNKNOWN
    reason: str = ""
    restarted: list[str] = field(default_factory=list)


def read_components(release: Release) -> Components:
    """Query the workloads and pods of a release."""
    names = {f"{release.name}-{component}": component for component in COMPONENTS}
    selector = f"name in ({','.join(names)})"
    workloads = [item for kind in ("deployments", "statefulsets") for item in release.select(kind, selector)]
    pods: dict[str, list[Object]] = {}
    for pod in release.select("pods", selector):
        if pod.get("status", {}).get("phase") not in ("Failed", "Succeeded"):
            pods.setdefault(names[pod["metadata"]["labels"]["name"]], []).append(pod)
    service = release.get(f"services/{release.name}-{CONTROLLER}")
    return Components({names[item["metadata"]["labels"]["name"]]: item for item in workloads}, pods, service)


def reported_invokers(release: Release, components: Components) -> Mapping[str, str] | None:
    """The states of the invokers as a controller reports them, or None if none responds."""
    for pod in filter(is_ready, components.of(CONTROLLER)):
        try:
            states: Mapping[str, str] = release.proxy(pod, "invokers")[0]
        except KubernetesError:
            continue
        return states
    return None


def needs_recovery(release: Release, components: Components) -> bool:
    """Whether a pod is not ready, stale, or an unhealthy invoker."""
    return bool(
        components.unready(COMPONENTS)
        or any(map(components.stale, RESTART_ORDER))
        or components.unhealthy_invokers(reported_invokers(release, components) or {})
    )


def recover(release: Release, all_invokers: bool, timeout: float, check_mode: bool) -> Recovery:
    """Wait for etcd and CouchDB, and restart stale pods and unhealthy invokers unless the database is empty.

    Args:
        all_invokers: whether to restart healthy invokers too.
        timeout: seconds to wait for each component.

    Raises:
        KubernetesError: a request failed, or a component did not become ready.
    """
    result = Recovery()

    def restart(component: str, pods: Sequence[Object]) -> None:
        result.restarted += [name_of(pod) for pod in pods if name_of(pod) not in result.restarted]
        if pods and not check_mode:
            _restart(release, component, pods, timeout)

    components = read_components(release) if check_mode else _wait_for_stores(release, timeout)
    if COUCHDB in components.workloads:
        result.database, result.reason = poll(
            lambda: read_state(release, read_components(release).of(COUCHDB)),
            lambda found: found[0] != UNKNOWN,
            0 if check_mode else _COUCHDB_STARTUP_SECONDS,
        )
    if result.database == EMPTY:
        return result
    for component in RESTART_ORDER:
        restart(
            component,
            components.running(INVOKER) if all_invokers and component == INVOKER else components.stale(component),
        )
    if CONTROLLER in components.workloads and components.known_pools != components.pools and not check_mode:
        release.annotate(f"statefulsets/{release.name}-{CONTROLLER}", KNOWN_POOLS, components.pools)

    def read_invokers() -> tuple[Components, Mapping[str, str] | None]:
        current = read_components(release)
        return current, reported_invokers(release, current)

    components, reported = poll(
        read_invokers,
        lambda found: found[1] is None or not found[0].may_become_healthy(found[1]),
        0 if check_mode else _INVOKER_STARTUP_SECONDS,
        interval=2,
    )
    restart(INVOKER, components.unhealthy_invokers(reported or {}))
    return result


def _wait_for_stores(release: Release, timeout: float) -> Components:
    components = poll(lambda: read_components(release), lambda found: not found.unready((ETCD, COUCHDB)), timeout, 2)
    if unready := components.unready((ETCD, COUCHDB)):
        raise _not_ready(release, unready[0], timeout)
    return components


def _restart(release: Release, component: str, pods: Sequence[Object], timeout: float) -> None:
    """Delete the pods, and wait until the component has as many ready pods as it had running ones."""
    expected = len(read_components(release).running(component))
    for pod in pods:
        release.delete_pod(pod)

    def is_restarted() -> bool:
        components = read_components(release)
        replicas = components.workloads[component]["spec"]["replicas"] if component in components.workloads else 0
        return sum(map(is_ready, components.of(component))) >= min(expected, replicas)

    if not poll(is_restarted, bool, timeout, 2):
        raise _not_ready(release, component, timeout)


def _not_ready(release: Release, component: str, timeout: float) -> KubernetesError:
    name = f"{release.name}-{component}"
    return KubernetesError(
        f"{name} is not ready after {timeout:g} s, expected its pods to start; "
        f"see {kubectl(release.kubeconfig, f'describe pods --namespace {release.namespace} --selector name={name}')}"
    )
