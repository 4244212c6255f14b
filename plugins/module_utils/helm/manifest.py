# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads a release's manifest: finds changes to immutable fields, and renders it without secrets."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from ansible.module_utils.common.yaml import yaml_dump_all, yaml_load_all

Manifest = Mapping[str, Any]
Key = tuple[str, str]

# The mutable spec fields of each kind, according to the API reference. A Pod's containers are not listed, because only
# their image is mutable
CHANGEABLE = {
    "Job": {"parallelism", "suspend", "activeDeadlineSeconds", "backoffLimit", "ttlSecondsAfterFinished"},
    "Pod": {"activeDeadlineSeconds"},
    "StatefulSet": {
        "replicas",
        "ordinals",
        "template",
        "updateStrategy",
        "revisionHistoryLimit",
        "persistentVolumeClaimRetentionPolicy",
        "minReadySeconds",
    },
}
SELECTING_KINDS = {"DaemonSet", "Deployment"}
# Ends of the names of claims whose content OpenWhisk rebuilds: pending invocations, registrations and a provider's log
_DISPOSABLE = ("-alarmprovider-pvc", "-etcd-pvc", "-kafka-pvc", "-zookeeper-pvc-data", "-zookeeper-pvc-datalog")
_INTERNAL = "service.beta.kubernetes.io/aws-load-balancer-internal"


@dataclass(frozen=True)
class Replacement:
    """An object that is deleted before an upgrade, which recreates it."""

    kind: str
    name: str
    keep_pods: bool
    """Whether its pods are kept and adopted by the new object."""


def parse(manifest: str) -> list[Manifest]:
    """Every object of a manifest."""
    return [document for document in yaml_load_all(manifest) if isinstance(document, Mapping)]


def by_key(documents: Iterable[Manifest]) -> dict[Key, Manifest]:
    """Objects by kind and name."""
    return {(document["kind"], document["metadata"]["name"]): document for document in documents}


def replacements(before: str, after: str) -> list[Replacement]:
    """The objects whose change Kubernetes refuses or ignores, by kind and name.

    Args:
        before: manifest of the current revision.
        after: manifest of the new revision.
    """
    live = by_key(parse(before))
    found = []
    for (kind, name), document in sorted(by_key(parse(after)).items()):
        old = live.get((kind, name), {}).get("spec")
        new = document.get("spec")
        if old is None or new is None:
            continue
        if kind in CHANGEABLE and _fixed(old, CHANGEABLE[kind]) != _fixed(new, CHANGEABLE[kind]):
            # A StatefulSet never replaces an adopted pod that lacks one of its volumes
            keep_pods = kind == "StatefulSet" and _claim_templates(new) <= _claim_templates(old)
            found.append(Replacement(kind, name, keep_pods))
        elif (kind in SELECTING_KINDS and old.get("selector") != new.get("selector")) or (
            kind == "Service" and {_scheme(live[kind, name]), _scheme(document)} == {"internal", "internet-facing"}
        ):
            found.append(Replacement(kind, name, keep_pods=False))
    return found


def _claim_templates(spec: Manifest) -> set[str]:
    return {template["metadata"]["name"] for template in spec.get("volumeClaimTemplates") or []}


def is_internal(annotations: Mapping[str, Any]) -> bool:
    """Whether a Service with these annotations asks for an internal load balancer of AWS."""
    return annotations.get(_INTERNAL) not in (None, "", "false", False)


def _scheme(service: Manifest) -> str:
    """Return the scheme of a Service's load balancer, or an empty string.

    Kubernetes accepts a change of the scheme, but applies it only when it creates the load balancer.
    """
    if service["spec"].get("type") != "LoadBalancer":
        return ""
    return "internal" if is_internal(service["metadata"].get("annotations") or {}) else "internet-facing"


def claim_problems(before: str, after: str) -> list[str]:
    """Return a message for each claim with a change that Kubernetes rejects. Recreating the claim would lose data."""
    live = by_key(parse(before))
    problems = []
    for (kind, name), document in sorted(by_key(parse(after)).items()):
        old = live.get((kind, name), {}).get("spec")
        if kind != "PersistentVolumeClaim" or old is None:
            continue
        fixed = {"resources"}
        if _fixed(old, fixed) != _fixed(document["spec"], fixed):
            storage_class = old.get("storageClassName")
            problems.append(
                f"claim {name} would change in more than its size, expected the storage class and access modes that it "
                "was created with: restore those settings, with "
                + (
                    f"eks_openwhisk_storage_class={storage_class}"
                    if storage_class
                    else "no eks_openwhisk_storage_class"
                )
            )
    return problems


def removed_claims(before: str, after: str) -> list[str]:
    """The names of the claims with data that an upgrade would delete."""
    removed = by_key(parse(before)).keys() - by_key(parse(after)).keys()
    return sorted(name for kind, name in removed if kind == "PersistentVolumeClaim" and not name.endswith(_DISPOSABLE))


def shown(manifest: str) -> str:
    """A manifest as text for a diff, with a digest in place of each value of a secret."""
    documents = [_without_secrets(document) for _key, document in sorted(by_key(parse(manifest)).items())]
    text: str = yaml_dump_all(documents, sort_keys=True, default_flow_style=False, allow_unicode=True)
    return text


def _fixed(spec: Mapping[str, Any], changeable: Iterable[str]) -> dict[str, Any]:
    return {key: value for key, value in spec.items() if key not in set(changeable)}


def _without_secrets(document: Manifest) -> dict[str, Any]:
    copy = dict(document)
    if copy.get("kind") == "Secret":
        for part in ("data", "stringData"):
            values = copy.get(part) or {}
            copy[part] = {key: f"sha256:{_digest(str(value))}" for key, value in values.items()}
    return copy


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:12]
