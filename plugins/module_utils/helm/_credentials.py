# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The values `docker.registry` of OpenWhisk's chart: one registry, and the credentials for it.

The chart and the invokers also put its name before every image, even one that names a registry itself. That is kept for
a mirror. It is dropped for Docker Hub and for the registry that `image_registry` already puts there.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class Credentials:
    """A user name without the name of a registry is one of Docker Hub."""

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
        """Whether they are for this registry. An empty one is Docker Hub."""
        return bool(self.username) and _host(self.name) == _host(registry)

    def prefix(self, image_registry: str) -> str:
        """What the chart and the invokers put before the names of images."""
        return f"{self.name.rstrip('/')}/" if self.name and _host(self.name) not in ("", _host(image_registry)) else ""

    def pod_fields(self, release: str) -> dict[str, Any]:
        """The fields with which a pod's specification uses the chart's pull secret."""
        return {"imagePullSecrets": [{"name": f"{release}-private-registry.auth"}]} if self.server else {}


def _host(registry: str) -> str:
    """Empty for Docker Hub."""
    host = registry.rpartition("://")[2].partition("/")[0]
    return "" if not host or host in _docker_hub_names() else host


def _docker_hub_names() -> tuple[str, ...]:
    """The Docker SDK is optional, and slow to import."""
    try:
        from docker.auth import INDEX_NAME
    except ImportError:
        return ("",)
    return INDEX_NAME, f"index.{INDEX_NAME}"
