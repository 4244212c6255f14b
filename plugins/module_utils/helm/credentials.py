# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Interprets the value `docker.registry` of OpenWhisk's chart: one registry, and the credentials for it.

The chart and the invokers prefix every image with the registry's name, even an image that names a registry itself.
The prefix is kept for a mirror. It is dropped for Docker Hub, and if `image_registry` already adds the same registry.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class Credentials:
    """A registry's name and login. Without a name, the login is for Docker Hub."""

    name: str = ""
    username: str = ""
    password: str = field(default="", repr=False)

    @classmethod
    def of(cls, registry: Mapping[str, Any] | None) -> Credentials:
        """Read the chart's value `docker.registry`."""
        return cls(*(str((registry or {}).get(key) or "") for key in ("name", "username", "password")))

    @property
    def server(self) -> str:
        """The registry's name in the pull secret; empty if the chart creates none."""
        return self.name or (_docker_hub_names()[0] if self.username else "")

    def apply_to(self, registry: str) -> bool:
        """Whether the credentials are for this registry. An empty name stands for Docker Hub."""
        return bool(self.username) and _host(self.name) == _host(registry)

    def prefix(self, image_registry: str) -> str:
        """What the chart and the invokers put before the names of images."""
        return f"{self.name.rstrip('/')}/" if self.name and _host(self.name) not in ("", _host(image_registry)) else ""

    def pod_fields(self, release: str) -> dict[str, Any]:
        """The fields with which a pod's specification uses the chart's pull secret."""
        return {"imagePullSecrets": [{"name": f"{release}-private-registry.auth"}]} if self.server else {}


def _host(registry: str) -> str:
    """Return a registry's host name, or an empty string for Docker Hub."""
    host = registry.rpartition("://")[2].partition("/")[0]
    return "" if not host or host in _docker_hub_names() else host


def _docker_hub_names() -> tuple[str, ...]:
    """Return Docker Hub's host names from the Docker SDK, which is imported late because it is optional and slow."""
    try:
        from docker.auth import INDEX_NAME
    except ImportError:
        return ("",)
    return INDEX_NAME, f"index.{INDEX_NAME}"
