"""Names and paths of entities."""

from __future__ import annotations

import re
from dataclasses import dataclass

from lab.openwhisk.errors import malformed

_NAME = re.compile(r"([\w]|[\w][\w@ .&-]{0,254}[\w@.&-])", re.ASCII)
DEFAULT_PACKAGE = "default"


@dataclass(frozen=True)
class EntityName:
    """An action or a package (then `package` is empty) of a namespace."""

    namespace: str
    package: str
    name: str

    @property
    def namespace_path(self) -> str:
        """The member `namespace` of its JSON."""
        return f"{self.namespace}/{self.package}" if self.package else self.namespace

    @property
    def full(self) -> str:
        return f"{self.namespace_path}/{self.name}"


def _validate(name: str) -> None:
    if not _NAME.fullmatch(name):
        raise malformed(f"name {name!r} has characters that are not allowed, or more than 256 of them")


def entity(namespace: str, *path: str) -> EntityName:
    """The entity that `[package/]name` names in the namespace.

    Raises:
        ApiError: 400 if a segment is not a valid name.
    """
    for segment in path:
        _validate(segment)
    package, name = path if len(path) == 2 else ("", path[0])
    return EntityName(namespace, package, name)
