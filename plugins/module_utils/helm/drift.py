# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the objects of a release that were deleted or edited.

The API server applies each object of the manifest as a patch in a dry run. It fills in defaults and normalizes
quantities, so the result equals the live object unless a field of the manifest was changed.
"""

from __future__ import annotations

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from .manifest import Manifest, parse

_THREADS = 8
_NOT_FOUND = 404
_NO_STRATEGIC_MERGE = 415
_IMMUTABLE = 422
_BOOKKEEPING = ("generation", "managedFields", "resourceVersion")
# A restore keeps the invokers at zero replicas while they have this annotation
_BLOCKED = "lambdafs.cluster/replicas-before-restore"


def drifted_objects(api: Any, manifest: str, namespace: str, timeout: float) -> list[str]:
    """A phrase for each object that differs from the manifest. Jobs have run once and are not compared.

    Args:
        api: an ApiClient of the package kubernetes.
        manifest: the manifest of the deployed revision.
        namespace: the release's namespace.
        timeout: seconds for each request.
    """
    from kubernetes.dynamic import DynamicClient

    objects = [one for one in parse(manifest) if one["kind"] != "Job"]
    with TemporaryDirectory() as directory:
        connect: Any = DynamicClient
        client = connect(api, cache_file=str(Path(directory) / "discovery"))
        kinds = [client.resources.get(api_version=one["apiVersion"], kind=one["kind"]) for one in objects]

    def compare(kind: Any, wanted: Manifest) -> str:
        address = {"name": wanted["metadata"]["name"], "namespace": wanted["metadata"].get("namespace") or namespace}
        return _state(kind, wanted, {**address, "_request_timeout": timeout})

    with ThreadPoolExecutor(_THREADS) as pool:
        states = list(pool.map(compare, kinds, objects))
    if _BLOCKED in states:
        return []
    return [
        f"{one['kind']} {one['metadata']['name']} {state}" for one, state in zip(objects, states, strict=True) if state
    ]


def _state(kind: Any, wanted: Manifest, request: Mapping[str, Any]) -> str:
    from kubernetes.client import ApiException

    try:
        live = kind.get(**request).to_dict()
        if (live["metadata"].get("annotations") or {}).get(_BLOCKED):
            return _BLOCKED
        if wanted["kind"] == "Pod":  # not compared: admission adds fields to a pod, and few can be edited
            return ""
        merge = {"content_type": "application/strategic-merge-patch+json", "dry_run": "All"}
        patched = kind.patch(body=_without_nulls(wanted), **merge, **request).to_dict()
        # A controller may have updated the object between the two requests
        is_same = _content(patched) == _content(live) or _content(patched) == _content(kind.get(**request).to_dict())
    except ApiException as error:
        states = {_NOT_FOUND: "was deleted", _IMMUTABLE: "was edited", _NO_STRATEGIC_MERGE: ""}
        if error.status not in states:
            raise
        return states[error.status]
    return "" if is_same else "was edited"


def _without_nulls(value: Any) -> Any:
    """Remove null fields recursively. In a manifest, null means unset; in a patch, it would delete the field."""
    if isinstance(value, Mapping):
        return {key: _without_nulls(item) for key, item in value.items() if item is not None}
    return [_without_nulls(item) for item in value] if isinstance(value, list) else value


def _content(thing: Mapping[str, Any]) -> dict[str, Any]:
    metadata = {key: value for key, value in thing["metadata"].items() if key not in _BOOKKEEPING}
    return {**thing, "metadata": metadata, "status": None}
