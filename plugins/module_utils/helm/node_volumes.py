# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""PersistentVolumes in a directory of one node, for the claims of a release on a cluster that provisions none."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from http import HTTPStatus
from typing import Any

from ..common.kubernetes import KubernetesError, Object, Release, name_of
from ..common.polling import poll
from .client import HelmError
from .manifest import Manifest, parse

NODE_CLASS = "lambdafs-node"
"""The storage class of these volumes and their claims. No StorageClass object has this name."""
VOLUMES = "/api/v1/persistentvolumes"
HOSTNAME = "kubernetes.io/hostname"
_NODE = "lambdafs.cluster/node"


def volumes_for(manifest: str, release: str, namespace: str, place: Mapping[str, str]) -> list[dict[str, Any]]:
    """Return a volume for each claim of the class NODE_CLASS in a manifest. Each is reserved for its claim.

    Args:
        place: the name of the `node`, its label `hostname`, and the `directory` that holds the volumes.
    """
    on_node = {"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": [place["hostname"]]}]}
    return [
        {
            "apiVersion": "v1",
            "kind": "PersistentVolume",
            "metadata": {
                "name": f"{namespace}.{name}",
                "labels": {"release": release},
                "annotations": {_NODE: place["node"]},
            },
            "spec": {
                "storageClassName": NODE_CLASS,
                "accessModes": spec["accessModes"],
                "capacity": {"storage": spec["resources"]["requests"]["storage"]},
                "claimRef": {"namespace": namespace, "name": name},
                # Kubernetes cannot delete such a directory. The teardown does
                "persistentVolumeReclaimPolicy": "Retain",
                "hostPath": {"path": f"{place['directory']}/{name}", "type": "DirectoryOrCreate"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [on_node]}},
            },
        }
        for document in parse(manifest)
        for name, spec in _claims(document)
        if spec.get("storageClassName") == NODE_CLASS
    ]


def _claims(document: Manifest) -> Iterator[tuple[str, Manifest]]:
    """Yield the name and spec of the claim that an object is, or of those that a StatefulSet creates."""
    name, spec = name_of(document), document.get("spec") or {}
    if document["kind"] == "PersistentVolumeClaim":
        yield name, spec
    for template in spec.get("volumeClaimTemplates") or []:
        for ordinal in range(spec.get("replicas", 1)):
            yield f"{name_of(template)}-{name}-{ordinal}", template["spec"]


def place_of(volume: Object) -> dict[str, str]:
    """The place that `volumes_for` was given."""
    (term,) = volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"]
    return {
        "node": volume["metadata"]["annotations"][_NODE],
        "hostname": term["matchExpressions"][0]["values"][0],
        "directory": volume["spec"]["hostPath"]["path"].rpartition("/")[0],
    }


def installed_volumes(release: Release) -> list[Object]:
    """The release's volumes on a node. A user who may not list volumes cannot have created any."""
    try:
        volumes = release.select(VOLUMES, f"release={release.name}")
    except KubernetesError as error:
        if error.status != HTTPStatus.FORBIDDEN:
            raise
        return []
    return [
        one
        for one in volumes
        if _NODE in one["metadata"].get("annotations", {})
        and one["spec"].get("claimRef", {}).get("namespace") == release.namespace
    ]


def delete_released_volumes(release: Release, timeout: float) -> None:
    """Delete the volume objects whose claim was deleted, because they bind to no other. Their directories stay.

    Raises:
        HelmError: one was not deleted in time.
    """

    def delete() -> list[str]:
        released = [one for one in installed_volumes(release) if one["status"].get("phase") == "Released"]
        for volume in released:
            release.delete(VOLUMES, volume)
        return [name_of(volume) for volume in released]

    if left := poll(delete, lambda names: not names, timeout):
        raise HelmError(f"{', '.join(left)} still existed {timeout:g} s after deletion; check the finalizers")
