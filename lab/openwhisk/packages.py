"""Pure functions that create, update and summarize the JSON document of a package."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from lab.openwhisk.actions import next_version, pairs, requested_version
from lab.openwhisk.names import EntityName

Document = dict[str, Any]


def put(name: EntityName, present: Document | None, given: Mapping[str, Any]) -> Document:
    """A new package, or the existing one after a PUT on it."""
    old = present or {"annotations": [], "parameters": [], "publish": False}
    lists = {
        what: list(pairs(given[what], what).values()) if given.get(what) is not None else old[what]
        for what in ("annotations", "parameters")
    }
    return {
        "namespace": name.namespace,
        "name": name.name,
        "version": requested_version(given) or (next_version(present["version"]) if present else "0.0.1"),
        "publish": bool(given.get("publish", old["publish"])),
        **lists,
        "binding": {},
    }


def with_contents(package: Document, actions: list[Document]) -> Document:
    """A package with its actions."""
    listed = [
        {"name": action["name"], "version": action["version"], "annotations": action["annotations"]}
        for action in actions
    ]
    return {**package, "actions": listed, "feeds": []}


def summary(package: Document) -> Document:
    """A package as it appears in a listing, where `binding` is false unless it has one."""
    names = ("namespace", "name", "version", "publish", "annotations", "updated")
    return {**{name: package[name] for name in names}, "binding": package["binding"] or False}
