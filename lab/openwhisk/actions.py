"""Pure functions that create, update and summarize the JSON document of an action."""

from __future__ import annotations

import json
import re
import string
from collections.abc import Mapping, Sequence
from typing import Any

from lab.openwhisk import limits as platform_limits
from lab.openwhisk.errors import ApiError, malformed
from lab.openwhisk.limits import Limits
from lab.openwhisk.names import EntityName
from lab.openwhisk.runtimes import Runtimes

Document = dict[str, Any]
_VERSION = re.compile(r"\d+(?:\.\d+){0,2}")
_BASE64 = (string.ascii_letters + string.digits + "+/").encode()


def is_binary(code: bytes | memoryview) -> bool:
    """Whether code counts as binary: its text is base64."""
    padding = bytes(code[-2:]).count(b"=")
    text = bytes(code[: len(code) - padding])
    return len(code) > 0 and len(code) % 4 == 0 and not text.translate(None, _BASE64)


def executable(given: object, code: memoryview | None, runtimes: Runtimes) -> Document:
    """The action's `exec`, without its code.

    Raises:
        ApiError: 400 for an unknown kind, or missing code or main class; 413 for code that is too large.
    """
    if not isinstance(given, Mapping) or not isinstance(given.get("kind"), str):
        raise malformed("exec has no kind")
    entry = runtimes.resolve(given["kind"].strip().lower())
    if code is None or not isinstance(given.get("code"), str):
        raise malformed(f"'code' must be a string in 'exec' of '{entry['kind']}' actions")
    main = given.get("main")
    if main is not None and not isinstance(main, str):
        raise malformed("'main' must be a string")
    if entry.get("requireMain") and main is None:
        raise malformed(f"'main' must be a string in 'exec' of '{entry['kind']}' actions")
    platform_limits.check_size("exec", len(code) + len(main or ""), platform_limits.EXEC_BYTES)
    result: Document = {"kind": entry["kind"], "binary": is_binary(code)}
    if main is not None:
        result["main"] = main
    return result


def pairs(given: object, what: str) -> dict[str, Document]:
    """Annotations or parameters by their key; the last of two with the same key wins.

    Raises:
        ApiError: 400 unless it is a list of keys and values; 413 if it is too large.
    """
    if given is None:
        return {}
    if not isinstance(given, list) or not all(
        isinstance(item, Mapping) and isinstance(item.get("key"), str) and "value" in item for item in given
    ):
        raise malformed(f"{what} malformed, expected a list of objects with key and value")
    found = {
        item["key"]: {"key": item["key"], "value": item["value"], **({"init": True} if item.get("init") else {})}
        for item in given
    }
    text = "".join(
        key + json.dumps(item["value"], separators=(",", ":"), ensure_ascii=False) for key, item in found.items()
    )
    platform_limits.check_size(what, len(text.encode()), platform_limits.PARAMETER_BYTES)
    return found


def mapping(entries: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """The values by key of annotations or parameters."""
    return {entry["key"]: entry["value"] for entry in entries}


def next_version(version: str) -> str:
    """The version with its patch level incremented."""
    major_minor, _, patch = version.rpartition(".")
    return f"{major_minor}.{int(patch) + 1}"


def requested_version(given: Mapping[str, Any]) -> str | None:
    """The version in the body of a PUT, padded to three numbers.

    Raises:
        ApiError: 400 if it is malformed or 0.0.0.
    """
    version = given.get("version")
    if version is None:
        return None
    if not isinstance(version, str) or not _VERSION.fullmatch(version) or not version.strip("0."):
        raise malformed(f"version {version!r}, expected up to three numbers with dots, not all zero")
    return ".".join([*version.split("."), "0", "0"][:3])


def created(
    name: EntityName, given: Mapping[str, Any], code: memoryview | None, limits: Limits, runtimes: Runtimes
) -> Document:
    """A new action.

    Raises:
        ApiError: 400 or 413 if the request is invalid.
    """
    if given.get("exec") is None:
        raise ApiError(400, "exec undefined")
    executed = executable(given["exec"], code, runtimes)
    annotations = pairs(given.get("annotations"), "annotations")
    annotations.setdefault("provide-api-key", {"key": "provide-api-key", "value": False})
    annotations["exec"] = {"key": "exec", "value": executed["kind"]}
    return {
        "namespace": name.namespace_path,
        "name": name.name,
        "version": requested_version(given) or "0.0.1",
        "publish": bool(given.get("publish", False)),
        "annotations": list(annotations.values()),
        "parameters": list(pairs(given.get("parameters"), "parameters").values()),
        "limits": platform_limits.resolve(limits, _limits_of(given)),
        "exec": executed,
    }


def updated(
    present: Document, given: Mapping[str, Any], code: memoryview | None, limits: Limits, runtimes: Runtimes
) -> Document:
    """The action after a PUT on it.

    Raises:
        ApiError: 400 or 413 if the request is invalid.
    """
    executed = present["exec"] if given.get("exec") is None else executable(given["exec"], code, runtimes)
    annotations = {entry["key"]: entry for entry in present["annotations"]}
    removed = given.get("delAnnotations") or []
    if not isinstance(removed, list):
        raise malformed("delAnnotations must be a list")
    for key in removed:
        annotations.pop(key, None)
    annotations |= pairs(given.get("annotations"), "annotations")
    annotations["exec"] = {"key": "exec", "value": executed["kind"]}
    parameters = (
        present["parameters"]
        if given.get("parameters") is None
        else list(pairs(given["parameters"], "parameters").values())
    )
    return {
        **present,
        "version": requested_version(given) or next_version(present["version"]),
        "publish": bool(given.get("publish", present["publish"])),
        "annotations": list(annotations.values()),
        "parameters": parameters,
        "limits": platform_limits.resolve(limits, _limits_of(given), present["limits"]),
        "exec": executed,
    }


def _limits_of(given: Mapping[str, Any]) -> Mapping[str, Any]:
    requested = given.get("limits")
    if requested is None:
        return {}
    if not isinstance(requested, Mapping):
        raise malformed("limits must be an object")
    return requested


def summary(action: Document) -> Document:
    """An action as it appears in a listing."""
    fields = {
        name: action[name] for name in ("namespace", "name", "version", "publish", "annotations", "limits", "updated")
    }
    return {**fields, "exec": {"binary": action["exec"]["binary"]}}
