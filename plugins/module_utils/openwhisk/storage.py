# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides where OpenWhisk's volumes are stored: with a StorageClass, or in a directory of one node."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from http import HTTPStatus
from typing import Any

from ..common.advice import abridged, kubectl
from ..common.kubernetes import KubernetesError, Object, Release, name_of
from ..common.merging import merged
from ..helm.node_volumes import NODE_CLASS, installed_volumes, place_of
from .cluster_nodes import volume_candidates
from .components import COUCHDB
from .database import read_contents
from .identity import record_text
from .values import persistence_values
from .volume_directory import directory_of, protection_job

Facts = Mapping[str, Any]

_DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class"
_SHOWN = 5


def read_storage(release: Release) -> dict[str, Any]:
    """Return the facts that `storage_plan` needs.

    Returns:
        classes: the storage classes of the release's claims.
        has_default_class: whether the cluster has a default StorageClass.
        place: the `node`, `hostname` and `directory` of the release's volumes on a node, or None.
        stranded: those volumes and their claims as kubectl names them, if the node no longer exists.
        candidates: without a place or without claims, the nodes that could hold the volumes.
        unsaved: `read_contents` of a CouchDB that has no claim.
    """
    volumes = installed_volumes(release)
    place = place_of(volumes[0]) if volumes else None
    is_stranded = place is not None and release.get(f"/api/v1/nodes/{place['node']}") is None
    claims = release.select("persistentvolumeclaims", f"release={release.name}")
    classes = sorted({claim["spec"].get("storageClassName") or "" for claim in claims})
    may_need_node = not classes or (place is None and classes == [NODE_CLASS])
    couchdb = [
        pod
        for pod in release.select("pods", f"name={release.name}-{COUCHDB}")
        if pod["status"].get("phase") == "Running"
        and not any("persistentVolumeClaim" in volume for volume in pod["spec"].get("volumes") or [])
    ]
    return {
        "classes": classes,
        "has_default_class": not classes and _has_default_class(release),
        "place": place,
        "stranded": [
            name
            for volume in (volumes if is_stranded else [])
            for name in (f"pvc/{volume['spec']['claimRef']['name']}", f"pv/{name_of(volume)}")
        ],
        "candidates": volume_candidates(release.select("/api/v1/nodes", "")) if may_need_node else [],
        "unsaved": read_contents(release, couchdb) if couchdb else {"names": [], "error": ""},
    }


def _has_default_class(release: Release) -> bool:
    """A user who may not list the StorageClasses may not create volumes either, and so depends on a default."""
    try:
        classes = release.select("/apis/storage.k8s.io/v1/storageclasses", "")
    except KubernetesError as error:
        if error.status != HTTPStatus.FORBIDDEN:
            raise
        return True
    return any(one["metadata"].get("annotations", {}).get(_DEFAULT_CLASS) == "true" for one in classes)


def uses_node(facts: Facts, values: Object, on_aws: bool) -> bool:
    """Whether the volumes are on a node. Existing volumes stay where they are, whatever the default class is now.

    Args:
        values: the release's Helm values.
        on_aws: whether the cluster is EKS, whose nodes do not last.
    """
    persistence = values["k8s"]["persistence"]
    if not persistence["enabled"]:
        return False
    if not persistence["hasDefaultStorageClass"]:
        return bool(persistence.get("explicitStorageClass") == NODE_CLASS)
    if facts["classes"]:
        return NODE_CLASS in facts["classes"]
    return facts["place"] is not None or not (facts["has_default_class"] or on_aws)


def storage_plan(facts: Facts, given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the `problems`, and what volumes on a node add: their `place`, `chart_values`, `objects` and `record`.

    Args:
        facts: from `read_storage`.
        given: the settings `persistence` and `storage_class`, the user's own values for `k8s`, the chart's values for
            `affinity`, `on_aws`, the `kubeconfig`, `namespace` and `release`, the API `key`, the log `keeper`'s
            DaemonSet, the `prefix` of the NameNodes' actions, and the `record` of the cluster as JSON.
    """
    values = merged(persistence_values(given["persistence"], given["storage_class"]), {"k8s": given["k8s"]})
    problems = list(_unsaved_problems(facts["unsaved"], given)) if values["k8s"]["persistence"]["enabled"] else []
    plan = {"problems": problems, "place": None, "chart_values": {}, "objects": [], "record": given["record"]}
    directory = directory_of(given["key"], given["namespace"], given["release"])
    if facts["place"] and facts["place"]["directory"] != directory and not facts["classes"]:
        # PersistentVolumes outlive their namespace, so these are those of an earlier deployment
        facts = {**facts, "place": None, "stranded": []}
    if not uses_node(facts, values, given["on_aws"]):
        return plan
    place = facts["place"] or _new_place(facts, given["affinity"], directory)
    if place is None:
        problems.append(
            "No x86-64 Kubernetes node is ready, schedulable and untainted, expected one for OpenWhisk's volumes: "
            "start one, or set eks_openwhisk_storage_class to a StorageClass"
        )
        return plan
    if facts["stranded"]:
        delete = f"delete {' '.join(facts['stranded'])} --namespace {given['namespace']} --ignore-not-found"
        problems.append(
            f"OpenWhisk's volumes are in {place['directory']} on the node {place['node']}, expected that node in the "
            "cluster: add it again under that name. If its disk is lost, run "
            f"{kubectl(given['kubeconfig'], delete)}, and site.yml then creates an empty database"
        )
    record = json.loads(given["record"])
    entry = {"node": place["node"], "directory": place["directory"]}
    recorded = record.get("volumes", [])
    return plan | {
        "place": place,
        "chart_values": persistence_values(True, NODE_CLASS),
        "objects": [protection_job(given["keeper"], given["release"], place)],
        "record": record_text(record | {"volumes": recorded if entry in recorded else [*recorded, entry]}),
    }


def _new_place(facts: Facts, affinity: Mapping[str, str], directory: str) -> dict[str, str] | None:
    """Take the first candidate, but prefer a core node, and avoid an invoker's."""
    usable = [node for node in facts["candidates"] if node["taint"] in ("", affinity["coreNodeLabel"])]
    if not usable:
        return None
    ranks = {affinity["coreNodeLabel"]: -1, affinity["invokerNodeLabel"]: 1}
    best = min(usable, key=lambda node: ranks.get(node["role"], 0))
    return {"node": best["node"], "hostname": best["hostname"], "directory": directory}


def _unsaved_problems(unsaved: Facts, given: Mapping[str, Any]) -> Iterator[str]:
    """A CouchDB that gets its first volume starts empty. A run restores only the NameNodes and its own two keys."""
    found = "OpenWhisk's CouchDB has no volume, and adding one empties it"
    keep = "set eks_openwhisk_persistence to false to keep it as it is"
    namenode = re.compile(rf"whisk\.system/{re.escape(given['prefix'])}\d+")
    if unsaved["error"]:
        yield (
            f"{found}. It could not be read ({unsaved['error']}), expected to find nothing of yours in it: run again "
            f"once it responds, or {keep}"
        )
    elif names := [name for name in unsaved["names"] if not namenode.fullmatch(name)]:
        yield (
            f"{found}. It holds {abridged(names, _SHOWN)}, expected only what site.yml restores: {keep}, or move "
            "those as docs/openwhisk.md describes under Storage"
        )
