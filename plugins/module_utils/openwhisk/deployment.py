# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pure functions that compare the desired and the actual state of a NameNode deployment."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from ..common.redaction import HIDDEN
from .keys import is_api_key

_KEY_ANNOTATION = "require-whisk-auth"
CODE_ANNOTATION = "lambdafs.cluster/code-sha256"
SPEC_ANNOTATION = "lambdafs.cluster/spec-sha256"
_HASH_ANNOTATIONS = (CODE_ANNOTATION, SPEC_ANNOTATION)
# Annotations that the platform writes
_EXEC_ANNOTATION = "exec"
_PLATFORM_ANNOTATIONS = (_EXEC_ANNOTATION, "provide-api-key")
_LIMITS = {"memory": "memory", "concurrency": "concurrency", "timeout": "timeout", "log_limit": "logs"}
NAME = re.compile(r"[A-Za-z0-9_](?:[A-Za-z0-9_@ .&-]{0,254}[A-Za-z0-9_@.&-])?")


@dataclass(frozen=True)
class Wanted:
    """The desired state of every deployment.

    Attributes:
        kind: of the action.
        main: main class.
        code_sha256: of the jar.
        limits: by their API names. Omitted limits are left to the platform.
        parameters: bound to the action.
        annotations: all except the platform's own and the two hashes.
    """

    kind: str
    main: str
    code_sha256: str
    limits: Mapping[str, int]
    parameters: Mapping[str, Any]
    annotations: Mapping[str, Any]

    @property
    def spec_sha256(self) -> str:
        """The hash of the settings that an action listing omits, excluding the code."""
        return hash_of({"kind": self.kind, "main": self.main, "parameters": self.parameters})

    @property
    def all_annotations(self) -> dict[str, Any]:
        return {**self.annotations, CODE_ANNOTATION: self.code_sha256, SPEC_ANNOTATION: self.spec_sha256}


@dataclass(frozen=True)
class Registered:
    """A deployment on the server; `main` and `parameters` are None until it is read individually.

    `code_sha256` is the value of its annotation, or the hash of its code once that was downloaded.
    """

    name: str
    version: str
    updated: int
    kind: str
    code_sha256: str
    limits: Mapping[str, int]
    annotations: Mapping[str, Any]
    main: str | None = None
    parameters: Mapping[str, Any] | None = None

    @property
    def own_annotations(self) -> dict[str, Any]:
        """Its annotations, excluding those of the platform."""
        return {key: value for key, value in self.annotations.items() if key not in _PLATFORM_ANNOTATIONS}

    def requires(self, key: str) -> bool:
        """Whether an invocation needs this key."""
        return key_annotations(key).items() <= self.annotations.items()

    def as_result(self) -> dict[str, Any]:
        """The deployment as a module returns it."""
        return {
            "name": self.name,
            "version": self.version,
            "updated": self.updated,
            "kind": self.kind,
            "code_sha256": self.code_sha256,
            **{name: self.limits.get(key) for name, key in _LIMITS.items()},
            "web": self.annotations.get("web-export") is True,
            "annotations": _without_key(self.annotations),
        }


@dataclass(frozen=True)
class Change:
    """A change to one deployment.

    Attributes:
        name: of the deployment.
        action: `create`, `update` or `remove`.
        sends_code: whether the jar is uploaded.
        body: the body of the PUT, without the code.
        before: the current state; empty if the deployment does not exist.
        after: the new state; empty if the deployment is deleted.
    """

    name: str
    action: str
    sends_code: bool
    body: Mapping[str, Any]
    before: Mapping[str, Any]
    after: Mapping[str, Any]

    @property
    def diff(self) -> dict[str, str]:
        """Both sides as text, for a module's result."""
        title = f"{self.name} ({self.action}, {'with' if self.sends_code else 'without'} code)"
        sides = {
            side: json.dumps(state, indent=2, sort_keys=True) + "\n" if state else ""
            for side, state in (("before", self.before), ("after", self.after))
        }
        return {"before_header": title, "after_header": title, **sides}


def hash_of(value: Any) -> str:
    """SHA-256 of a JSON value, independent of the order of its members."""
    return hashlib.sha256(json.dumps(value, sort_keys=True, separators=(",", ":")).encode()).hexdigest()


def web_annotations(web: bool) -> dict[str, bool]:
    """The annotations of an action that can be invoked over the web path, or not."""
    return {"web-export": web, "raw-http": False, "final": web}


def key_annotations(key: str | None) -> dict[str, Any]:
    """The annotation that makes a web action require `Authorization: Basic KEY`; none without a key."""
    return {_KEY_ANNOTATION: is_api_key(key) or f"Basic {key}"} if key else {}


def _without_key(annotations: Mapping[str, Any], before: Mapping[str, Any] | None = None) -> dict[str, Any]:
    """The annotations for a result or a diff. A key that differs from the one before is shown as new."""
    key = annotations.get(_KEY_ANNOTATION, False)
    if isinstance(key, bool):
        return dict(annotations)
    is_new = before is not None and before.get(_KEY_ANNOTATION) != key
    return {**annotations, _KEY_ANNOTATION: f"{HIDDEN}, new" if is_new else HIDDEN}


def _keeping_key(wanted: Wanted, present: Registered) -> Wanted:
    """The desired state with the deployment's key, unless it has another. A missing key must not open a deployment."""
    kept = {name: value for name, value in present.annotations.items() if name == _KEY_ANNOTATION}
    return replace(wanted, annotations={**kept, **wanted.annotations})


def limits_of(values: Mapping[str, int | None]) -> dict[str, int]:
    """Convert the module's limits to their API names, omitting those that are left to the platform."""
    return {key: value for name, key in _LIMITS.items() if (value := values.get(name)) is not None}


def names_of(prefix: str, first: int, count: int) -> list[str]:
    """The names of the deployments."""
    return [f"{prefix}{index}" for index in range(first, first + count)]


def beyond(names: Iterable[str], prefix: str, end: int) -> list[str]:
    """The names of the deployments with index `end` or higher, sorted by index."""
    numbered = re.compile(re.escape(prefix) + r"(0|[1-9][0-9]*)")
    found = [(int(match[1]), name) for name in names if (match := numbered.fullmatch(name)) and int(match[1]) >= end]
    return [name for _number, name in sorted(found)]


def by_key(pairs: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Annotations or parameters by key; the server keeps no order."""
    return {pair["key"]: pair["value"] for pair in pairs}


def as_pairs(values: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Annotations or parameters in the API's format."""
    return [{"key": key, "value": value} for key, value in values.items()]


def from_list(item: Mapping[str, Any]) -> Registered:
    """Build a deployment from an item of the action listing."""
    annotations = by_key(item.get("annotations", []))
    return Registered(
        name=item["name"],
        version=item["version"],
        updated=int(item.get("updated", 0)),
        kind=str(annotations.get(_EXEC_ANNOTATION, "")),
        code_sha256=str(annotations.get(CODE_ANNOTATION, "")),
        limits=item["limits"],
        annotations=annotations,
    )


def from_action(action: Mapping[str, Any]) -> Registered:
    """Build a deployment from an action that was read individually."""
    executable = action["exec"]
    return replace(
        from_list(action),
        kind=executable["kind"],
        main=executable.get("main", ""),
        parameters=by_key(action.get("parameters", [])),
    )


def is_equal(present: Registered, wanted: Wanted) -> bool:
    """Whether a deployment is up to date. The hash in its annotations represents the settings that were not read."""
    details_match = present.main is None or (present.main == wanted.main and present.parameters == wanted.parameters)
    return (
        details_match
        and present.kind == wanted.kind
        and present.code_sha256 == wanted.code_sha256
        and present.own_annotations == _keeping_key(wanted, present).all_annotations
        and all(present.limits.get(key) == value for key, value in wanted.limits.items())
    )


def creation(name: str, wanted: Wanted) -> Change:
    """The change that creates a deployment."""
    body = {
        "exec": {"kind": wanted.kind, "main": wanted.main},
        "annotations": as_pairs(wanted.all_annotations),
        "parameters": as_pairs(wanted.parameters),
        "limits": dict(wanted.limits),
    }
    return Change(name, "create", True, body, {}, _state(wanted, {}))


def removal(present: Registered) -> Change:
    """The change that removes a deployment."""
    return Change(present.name, "remove", False, {}, _present_state(present), {})


def update(present: Registered, wanted: Wanted) -> Change | None:
    """The change for a deployment that was read individually, with only the fields that differ, or None."""
    wanted = _keeping_key(wanted, present)
    body: dict[str, Any] = {}
    executable = (present.kind, present.main, present.code_sha256)
    if executable != (wanted.kind, wanted.main, wanted.code_sha256):
        body["exec"] = {"kind": wanted.kind, "main": wanted.main}
    if present.parameters != wanted.parameters:
        body["parameters"] = as_pairs(wanted.parameters)
    if limits := {key: value for key, value in wanted.limits.items() if present.limits.get(key) != value}:
        body["limits"] = limits
    missing = object()
    annotations = wanted.all_annotations
    if changed := {key: value for key, value in annotations.items() if present.annotations.get(key, missing) != value}:
        body["annotations"] = as_pairs(changed)
    if removed := sorted(set(present.own_annotations) - set(annotations)):
        body["delAnnotations"] = removed
    if not body:
        return None
    after = {**_state(wanted, present.annotations), "limits": {**present.limits, **wanted.limits}}
    return Change(present.name, "update", "exec" in body, body, _present_state(present), after)


def _state(wanted: Wanted, before: Mapping[str, Any]) -> dict[str, Any]:
    """The desired state of a deployment, for a diff with one that has the annotations `before`."""
    return {
        "kind": wanted.kind,
        "main": wanted.main,
        "code_sha256": wanted.code_sha256,
        "limits": dict(wanted.limits),
        "parameters": dict(wanted.parameters),
        "annotations": _without_key(wanted.annotations, before),
    }


def _present_state(present: Registered) -> dict[str, Any]:
    """The current state of a deployment, for a diff."""
    read = {} if present.main is None else {"main": present.main, "parameters": dict(present.parameters or {})}
    annotations = {key: value for key, value in present.own_annotations.items() if key not in _HASH_ANNOTATIONS}
    return {
        "kind": present.kind,
        "code_sha256": present.code_sha256,
        "limits": dict(present.limits),
        **read,
        "annotations": _without_key(annotations),
    }
