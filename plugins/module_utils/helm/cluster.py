# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The Kubernetes operations that a release needs besides Helm, using the official Python client."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property
from time import monotonic
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.helm._drift import drifted_objects
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.client import HelmError, Target
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.diagnosis import diagnosis
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import Replacement, by_key, parse

POLL_SECONDS = 0.5
REQUEST_SECONDS = 30
NOT_FOUND = 404


class KubernetesCluster:
    """The namespace of one release; see `helm_release.Cluster`."""

    def __init__(self, kubeconfig: str, target: Target) -> None:
        from kubernetes import config

        connect: Callable[..., Any] = config.new_client_from_config
        self._api = connect(kubeconfig, persist_config=False)
        self._target = target

    # The typed APIs take almost a second to load, and an up-to-date release needs none of them
    @cached_property
    def _core(self) -> Any:
        from kubernetes.client import CoreV1Api

        return CoreV1Api(self._api)

    @cached_property
    def _batch(self) -> Any:
        from kubernetes.client import BatchV1Api

        return BatchV1Api(self._api)

    @cached_property
    def _kinds(self) -> dict[str, tuple[Callable[..., Any], Callable[..., Any]]]:
        from kubernetes.client import AppsV1Api

        apps: Any = AppsV1Api(self._api)
        return {
            "DaemonSet": (apps.delete_namespaced_daemon_set, apps.read_namespaced_daemon_set),
            "Deployment": (apps.delete_namespaced_deployment, apps.read_namespaced_deployment),
            "Job": (self._batch.delete_namespaced_job, self._batch.read_namespaced_job),
            "Service": (self._core.delete_namespaced_service, self._core.read_namespaced_service),
            "StatefulSet": (apps.delete_namespaced_stateful_set, apps.read_namespaced_stateful_set),
        }

    def remove(self, objects: Sequence[Replacement]) -> None:
        """See `Cluster`."""
        for item in objects:
            delete, _read = self._kinds[item.kind]
            self._ask(delete, item.name, propagation_policy="Orphan" if item.keep_pods else "Foreground")
        left = list(objects)
        deadline = monotonic() + self._target.timeout
        never = threading.Event()
        while left:
            left = [item for item in left if self._ask(self._kinds[item.kind][1], item.name) is not None]
            if left and monotonic() > deadline:
                names = ", ".join(f"{item.kind} {item.name}" for item in left)
                raise HelmError(f"{names} still existed {self._target.timeout} s after deletion; check the finalizers")
            if left:
                never.wait(POLL_SECONDS)

    def drift(self, manifest: str) -> list[str]:
        """See `Wanted.find_drift`."""
        with _named_errors():
            return drifted_objects(self._api, manifest, self._target.namespace, REQUEST_SECONDS)

    def has_data(self, manifest: str) -> bool:
        """See `Wanted.has_data`. Without persistence, the data is in the pods of a Deployment or StatefulSet."""
        readers = {kind: self._kinds[kind][1] for kind in ("Deployment", "StatefulSet")}
        readers["PersistentVolumeClaim"] = self._core.read_namespaced_persistent_volume_claim
        objects = by_key(parse(manifest))
        return any(self._ask(readers[kind], name) is not None for kind, name in objects if kind in readers)

    def forget_revision(self, number: int) -> None:
        """See `Cluster`; Helm keeps each revision in a secret of this name."""
        self._ask(self._core.delete_namespaced_secret, f"sh.helm.release.v1.{self._target.release}.v{number}")

    def diagnosis(self) -> list[str]:
        """See `Cluster`."""
        own = {"label_selector": f"release={self._target.release}"}
        return diagnosis(
            self._list(self._core.list_namespaced_pod, **own),
            self._list(self._batch.list_namespaced_job, **own),
            self._list(self._core.list_namespaced_persistent_volume_claim, **own),
            self._list(self._core.list_namespaced_event),
        )

    def _list(self, call: Callable[..., Any], **options: Any) -> list[dict[str, Any]]:
        with _named_errors():
            found = call(self._target.namespace, _request_timeout=REQUEST_SECONDS, **options)
        items: list[dict[str, Any]] = self._api.sanitize_for_serialization(found)["items"]
        return items

    def _ask(self, call: Callable[..., Any], name: str, **options: Any) -> Any:
        """The response, or None if the object does not exist."""
        from kubernetes.client import ApiException

        try:
            with _named_errors(but=NOT_FOUND):
                return call(name, self._target.namespace, _request_timeout=REQUEST_SECONDS, **options)
        except ApiException:
            return None


@contextmanager
def _named_errors(but: int = 0) -> Iterator[None]:
    """Convert API errors, except those with one status, to a one-line `HelmError`."""
    from kubernetes.client import ApiException
    from urllib3.exceptions import HTTPError

    try:
        yield
    except ApiException as error:
        if error.status == but:
            raise
        raise HelmError(f"Kubernetes returned HTTP {error.status} {error.reason}") from error
    except HTTPError as error:
        raise HelmError(f"could not query Kubernetes: {error}") from error
