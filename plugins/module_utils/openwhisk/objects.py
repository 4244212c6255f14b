# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists the objects in a release's namespace and its cluster-wide objects, and decides which belong to the release."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from http import HTTPStatus

from ..common.kubernetes import ACTION_LABEL, CONFIGURATION, ENVIRONMENT, KubernetesError, Object, Release, name_of
from .keys import NAMENODE_SECRET

# Kinds that Kubernetes maintains by itself
_DERIVED_KINDS = ("Endpoints", "Event")
_IN_EVERY_NAMESPACE = (("ConfigMap", "kube-root-ca.crt"), ("ServiceAccount", "default"))


@dataclass(frozen=True)
class Found:
    """An object, with its kind and the path of its collection."""

    kind: str
    path: str
    item: Object

    def __str__(self) -> str:
        return f"{self.kind} {name_of(self.item)}"

    @property
    def is_namespaced(self) -> bool:
        return "namespace" in self.item["metadata"]

    @property
    def is_automatic(self) -> bool:
        """Whether Kubernetes creates and deletes the object with its owner or its namespace."""
        return bool(self.item["metadata"].get("ownerReferences")) or (self.kind, name_of(self.item)) in (
            _IN_EVERY_NAMESPACE
        )

    def belongs_to(self, release: Release) -> bool:
        """Whether Helm, an invoker, a StatefulSet or the role has created the object for the release."""
        name, metadata = name_of(self.item), self.item["metadata"]
        labels, annotations = metadata.get("labels", {}), metadata.get("annotations", {})
        if "meta.helm.sh/release-name" in annotations:
            owner = annotations["meta.helm.sh/release-name"], annotations.get("meta.helm.sh/release-namespace")
            is_kept = annotations.get("helm.sh/resource-policy") == "keep"
            return owner == (release.name, release.namespace) and not is_kept and self.kind != "Namespace"
        if self.kind == "Pod":
            is_component = labels.get("name", "").startswith(f"{release.name}-")
            return labels.get("release") == release.name and (is_component or ACTION_LABEL in labels)
        if self.kind == "PersistentVolumeClaim":
            owners = (f"{release.name}-kafka", f"{release.name}-zookeeper")
            return labels.get("name") in owners and bool(re.search(rf"-{re.escape(labels['name'])}-\d+$", name))
        is_revision = (labels.get("owner"), labels.get("name")) == ("helm", release.name)
        return self.kind == "Secret" and (is_revision or name in prepared_secrets(release))


def prepared_secrets(release: Release) -> tuple[str, ...]:
    """The names of the Secrets that the role writes without Helm. A first run requires them to be free."""
    return tuple(f"{release.name}-{end}" for end in ("nginx", CONFIGURATION, ENVIRONMENT, NAMENODE_SECRET))


def list_objects(release: Release) -> tuple[list[Found], list[str]]:
    """Everything in the namespace, and what Helm has created outside namespaces.

    Returns:
        The objects, and the APIs whose objects in the namespace are unknown.

    Raises:
        KubernetesError: a request failed, except for lack of permission or because an extension is unavailable.
    """
    objects: list[Found] = []
    unknown = []
    groups = (release.get("/apis") or {}).get("groups", [])
    for api in ("/api/v1", *(f"/apis/{group['preferredVersion']['groupVersion']}" for group in groups)):
        try:
            resources = list(_deletable(release, api))
        except KubernetesError as error:
            if error.status != HTTPStatus.SERVICE_UNAVAILABLE:
                raise
            # The metrics API is ignored: it stores no objects, and its server is often down together with a node
            unknown += [] if "metrics.k8s.io" in api else [api]
            continue
        for resource in resources:
            scope = f"/namespaces/{release.namespace}" if resource["namespaced"] else ""
            path = f"{api}{scope}/{resource['name']}"
            try:
                items = release.select(path, "" if scope else "app.kubernetes.io/managed-by=Helm")
            except KubernetesError as error:
                # Listing a custom resource fails while its conversion webhook is down
                if error.status != HTTPStatus.FORBIDDEN and not (error.status and _is_extension(api)):
                    raise
                unknown += [f"{api}/{resource['name']}"] if scope else []
                continue
            objects += [Found(resource["kind"], path, item) for item in items or []]
    return objects, unknown


def _is_extension(api: str) -> bool:
    group = api.split("/")[2]
    return "." in group and not group.endswith(".k8s.io")


def _deletable(release: Release, api: str) -> Iterator[Object]:
    for resource in (release.get(api) or {}).get("resources", []):
        if {"list", "delete"} <= set(resource["verbs"]) and resource["kind"] not in _DERIVED_KINDS:
            yield resource
