# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The Kubernetes operations that a release needs besides Helm, using the official Python client."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property
from typing import Any

from ..common.kubernetes import Release
from ..common.polling import poll
from .client import HelmError, Target
from .drift import drifted_objects
from .failure_report import report_failure
from .manifest import Key, Replacement, by_key, parse

POLL_SECONDS = 0.5
REQUEST_SECONDS = 30
NOT_FOUND = 404


class KubernetesCluster:
    """The namespace of one release; see `helm_release.Cluster`."""

    def __init__(self, kubeconfig: str, target: Target, log_dir: str = "", secrets: Sequence[str] = ()) -> None:
        """`diagnosis` saves the logs in `log_dir` unless it is empty, and hides `secrets`."""
        from kubernetes import config

        connect: Callable[..., Any] = config.new_client_from_config
        self._api = connect(kubeconfig, persist_config=False)
        self._target = target
        self._kubeconfig, self._log_dir, self._secrets = kubeconfig, log_dir, secrets

    # The typed APIs are loaded on first use: that takes almost a second, and an up-to-date release needs none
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
            "PersistentVolumeClaim": (
                self._core.delete_namespaced_persistent_volume_claim,
                self._core.read_namespaced_persistent_volume_claim,
            ),
            "Pod": (self._core.delete_namespaced_pod, self._core.read_namespaced_pod),
            "Service": (self._core.delete_namespaced_service, self._core.read_namespaced_service),
            "StatefulSet": (apps.delete_namespaced_stateful_set, apps.read_namespaced_stateful_set),
        }

    def remove(self, objects: Sequence[Replacement]) -> None:
        """See `Cluster`."""
        for item in objects:
            delete, _read = self._kinds[item.kind]
            self._request(delete, item.name, propagation_policy="Orphan" if item.keep_pods else "Foreground")
        self._wait_until_gone([(item.kind, item.name) for item in objects])

    def wait_for_deletions(self, manifest: str) -> None:
        """See `Wanted.wait_for_deletions`."""
        objects = {key: self._read(*key) for key in by_key(parse(manifest)) if key[0] in self._kinds}
        self._wait_until_gone([key for key, live in objects.items() if live and live.metadata.deletion_timestamp])

    def _wait_until_gone(self, objects: Sequence[Key]) -> None:
        left = poll(
            lambda: [f"{kind} {name}" for kind, name in objects if self._read(kind, name) is not None],
            lambda names: not names,
            self._target.timeout,
            POLL_SECONDS,
        )
        if left:
            raise HelmError(
                f"{', '.join(left)} still existed {self._target.timeout} s after deletion; check the finalizers"
            )

    def _read(self, kind: str, name: str) -> Any:
        return self._request(self._kinds[kind][1], name)

    def drift(self, manifest: str) -> list[str]:
        """See `Wanted.find_drift`."""
        with _named_errors():
            return drifted_objects(self._api, manifest, self._target.namespace, REQUEST_SECONDS)

    def has_data(self, manifest: str) -> bool:
        """See `Wanted.has_data`. Without persistence, the data is in the pods of a Deployment or StatefulSet."""
        kinds = ("Deployment", "PersistentVolumeClaim", "StatefulSet")
        return any(self._read(kind, name) is not None for kind, name in by_key(parse(manifest)) if kind in kinds)

    def keeps_claim(self, name: str) -> bool:
        """See `Cluster`."""
        claim = self._read("PersistentVolumeClaim", name)
        return claim is not None and not claim.metadata.deletion_timestamp

    def forget_revision(self, number: int) -> None:
        """See `Cluster`; Helm keeps each revision in a secret of this name."""
        self._request(self._core.delete_namespaced_secret, f"sh.helm.release.v1.{self._target.release}.v{number}")

    def diagnosis(self) -> list[str]:
        """See `Cluster`."""
        release = Release(self._kubeconfig, self._target.namespace, self._target.release)
        return report_failure(release, self._log_dir, self._secrets)

    def _request(self, call: Callable[..., Any], name: str, **options: Any) -> Any:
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
