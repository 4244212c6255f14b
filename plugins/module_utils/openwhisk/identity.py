# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Identifies the cluster and the release that belong to a deployment on the user's own Kubernetes."""

from __future__ import annotations

import base64
import gzip
import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..common.advice import kubectl
from ..common.kubernetes import KubernetesError, Release
from .objects import prepared_secrets

RECORD = "cluster.json"
_KEYS = "keys.json"


@dataclass(frozen=True)
class Deployment:
    """What the state directory knows about OpenWhisk.

    Attributes:
        key: the API key of `whisk.system`. It is saved before anything is installed.
        certificate: the API's certificate in PEM format.
        record: the `uid` and `server` of the cluster, and the `namespace` and `release`; None from release 0.6.0.
            Its `volumes` list each `directory` that the deployment has created, with its `node`.
    """

    key: str
    certificate: bytes
    record: Mapping[str, Any] | None

    @classmethod
    def load(cls, directory: Path, certificate: Path) -> Deployment:
        """Read OpenWhisk's part of the state directory. A damaged record matches no cluster."""
        pem = certificate.read_bytes() if certificate.is_file() else b""
        return cls((_read(directory / _KEYS) or {}).get("system", ""), pem, _read(directory / RECORD))

    @property
    def is_new(self) -> bool:
        """Whether no run has started to install OpenWhisk."""
        return not self.key and self.record is None

    def owns(self, release: Release) -> bool:
        """Whether the release is this deployment's, also if only a part of it exists."""
        if (key := _installed_key(release)) is not None:
            return bool(key) and key == self.key
        served = (release.get(f"secrets/{release.name}-nginx") or {}).get("data", {}).get("tls.crt", "")
        has_certificate = bool(self.certificate) and base64.b64decode(served).startswith(self.certificate)
        return has_certificate or self.has_created_namespace(release)

    def has_created_namespace(self, release: Release) -> bool:
        """Whether the namespace of the release exists, and has this deployment's mark."""
        namespace = release.get(f"/api/v1/namespaces/{release.namespace}") or {"metadata": {}}
        return (
            bool(self.key)
            and creator_annotation(self.key).items() <= namespace["metadata"].get("annotations", {}).items()
        )


def creator_annotation(key: str) -> dict[str, str]:
    """The annotation that marks a namespace as created by the deployment with this API key."""
    return {"lambdafs.cluster/created-by": hashlib.sha256(key.encode()).hexdigest()[:32]}


def identify(release: Release, deployment: Deployment, confirmed: str) -> str:
    """Check that the kubeconfig selects the deployment's cluster, and return the record of that cluster.

    Args:
        confirmed: the UID of a cluster that may replace the deployment's.

    Raises:
        KubernetesError: the kubeconfig selects another cluster, or the cluster could not be queried.
    """
    try:
        uid = json.loads(release.read("/api/v1/namespaces/kube-system"))["metadata"]["uid"]
    except KubernetesError as error:
        raise KubernetesError(
            f"Could not identify the Kubernetes cluster at {release.server} ({error}), expected to read the namespace "
            f"kube-system: check {kubectl(release.kubeconfig, 'get namespace kube-system')}"
        ) from error
    if not deployment.is_new and confirmed.strip() != uid and (expected := _mismatch(release, deployment, uid)):
        raise KubernetesError(
            f"{release.kubeconfig} selects the Kubernetes cluster {uid} at {release.server}, expected {expected}: "
            "switch its context back, or correct lambdafs_kubeconfig. If this cluster replaces that one, add "
            f"-e eks_openwhisk_confirm_new_cluster={uid}"
        )
    record = {"uid": uid, "server": release.server, "namespace": release.namespace, "release": release.name}
    earlier = deployment.record or {}
    has_volumes = earlier.get("uid") == uid and earlier.get("volumes")
    return record_text(record | ({"volumes": earlier["volumes"]} if has_volumes else {}))


def record_text(record: Mapping[str, Any]) -> str:
    """The content of the file RECORD."""
    return json.dumps(record, sort_keys=True) + "\n"


def recorded_release(selected: Release, deployment: Deployment) -> Release:
    """The release in the namespace and with the name that the deployment has recorded, if it has."""
    record = deployment.record or {}
    place = record.get("namespace", selected.namespace), record.get("release", selected.name)
    return selected if place == (selected.namespace, selected.name) else Release(selected.kubeconfig, *place)


def require_recorded_release(selected: Release, recorded: Release, deployment: Deployment) -> None:
    """Check that a forgotten setting does not install a second, empty release beside the deployment's.

    Raises:
        KubernetesError: the deployment's release has another namespace or name, or a request failed.
    """
    if recorded is not selected and _installed_key(recorded) == deployment.key:
        raise KubernetesError(
            f"This deployment's OpenWhisk is the release {recorded.name} in the namespace {recorded.namespace}, "
            f"expected the settings to select it instead of {selected.name} in {selected.namespace}: set "
            f"lambdafs_openwhisk_release={recorded.name} and lambdafs_openwhisk_namespace={recorded.namespace}"
        )


def require_free_secrets(release: Release, deployment: Deployment, record: str) -> None:
    """Check that a first installation would overwrite no Secret in the cluster and namespace that `record` names.

    Raises:
        KubernetesError: a Secret's name is taken, or a request failed.
    """
    if deployment.record == json.loads(record):
        return
    taken = [name for name in prepared_secrets(release) if release.get(f"secrets/{name}")]
    if taken and _installed_key(release) is None and not deployment.owns(release):
        raise KubernetesError(
            f"The namespace {release.namespace} has Secrets that this deployment did not create ({', '.join(taken)}), "
            "expected their names to be free for OpenWhisk: set lambdafs_openwhisk_namespace or "
            "lambdafs_openwhisk_release to an unused name"
        )


def _mismatch(release: Release, deployment: Deployment, uid: str) -> str:
    """Return a description of the deployment's cluster, or an empty string if it is the one with this UID."""
    if deployment.record is None:
        place = f"release {release.name} in the namespace {release.namespace}"
        return "" if deployment.owns(release) else f"the one that has this deployment's {place}"
    if "uid" not in deployment.record:
        return f"the one in the state directory's openwhisk/{RECORD}, which is damaged"
    recorded = f"this deployment's cluster {deployment.record['uid']} at {deployment.record.get('server')}"
    return "" if deployment.record["uid"] == uid else recorded


def _installed_key(release: Release) -> str | None:
    """The release's API key, from its Secret or from Helm's record. None if there is neither."""
    if secret := release.get(f"secrets/{release.name}-whisk.auth"):
        return base64.b64decode(secret.get("data", {}).get("system", "")).decode(errors="replace")
    for revision in release.select("secrets", f"owner=helm,name={release.name}"):
        stored = json.loads(gzip.decompress(base64.b64decode(base64.b64decode(revision["data"]["release"]))))
        return str((stored.get("config") or {}).get("whisk", {}).get("auth", {}).get("system", ""))
    return None


def _read(path: Path) -> dict[str, Any] | None:
    """A JSON object; None if the file is missing, and empty if it is damaged."""
    try:
        found = json.loads(path.read_bytes())
    except FileNotFoundError:
        return None
    except ValueError:
        return {}
    return found if isinstance(found, dict) else {}
