# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The runtime kinds and limits of a platform, and validation of requests against them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from .client import Client, api_path

_MEGABYTE = 1024 * 1024
DEFAULT_NAMESPACE = "_"
# For each limit: the module's name, the server's name, and the divisor that converts the server's unit
_REPORTED = (("memory", "memory", _MEGABYTE), ("timeout", "duration", 1), ("log_limit", "logs", _MEGABYTE))


@dataclass(frozen=True)
class Platform:
    """What the server reports about itself.

    Attributes:
        namespace: the namespace of the API key.
        kinds: the kinds that are offered.
        limits: minimum and maximum of `memory` and `log_limit` (MB), `timeout` (milliseconds) and `concurrency`, if the
            server reports them.
    """

    namespace: str
    kinds: tuple[str, ...]
    limits: Mapping[str, tuple[int, int]]

    def as_result(self) -> dict[str, Any]:
        """The platform as a module returns it."""
        return {
            "namespace": self.namespace,
            "kinds": list(self.kinds),
            "limits": {name: {"min": low, "max": high} for name, (low, high) in self.limits.items()},
        }


def parse_platform(namespaces: list[str], info: Mapping[str, Any], limits: Mapping[str, Any]) -> Platform:
    """Build the platform from the responses of `/namespaces`, `/` and `/limits`.

    Raises:
        ValueError: the API key has no namespace.
    """
    if not namespaces:
        raise ValueError("the API key has no namespace, expected one: use a key issued by this platform")
    reported = info.get("limits", {})
    ranges: dict[str, tuple[int, int]] = {}
    for name, key, unit in _REPORTED:
        low, high = reported.get(f"min_action_{key}"), reported.get(f"max_action_{key}")
        if low is not None and high is not None:
            ranges[name] = (int(low) // unit, int(high) // unit)
    if "minActionConcurrency" in limits and "maxActionConcurrency" in limits:
        ranges["concurrency"] = (int(limits["minActionConcurrency"]), int(limits["maxActionConcurrency"]))
    kinds = tuple(entry["kind"] for entries in info.get("runtimes", {}).values() for entry in entries)
    return Platform(namespaces[0], kinds, ranges)


def read_platform(client: Client) -> Platform:
    """Query the server.

    Raises:
        WhiskError: it does not respond, or rejects the API key.
        ValueError: the API key has no namespace.
    """
    return parse_platform(
        client.get(api_path("namespaces")),
        client.get("/"),
        client.get(api_path("namespaces", DEFAULT_NAMESPACE, "limits")),
    )


def namespace_problems(platform: Platform, namespace: str) -> list[str]:
    """The problems with the requested namespace."""
    if namespace in (DEFAULT_NAMESPACE, platform.namespace):
        return []
    return [
        f"namespace is {namespace}, expected {platform.namespace}, the namespace of the API key: change namespace or "
        "auth"
    ]


def platform_problems(platform: Platform, kind: str, values: Mapping[str, int | None]) -> list[str]:
    """What the platform would refuse, one sentence each.

    Args:
        platform: what it offers.
        kind: of the actions.
        values: by the names of `Platform.limits`; None is left to the platform.
    """
    found = []
    if kind not in platform.kinds:
        offered = ", ".join(sorted(platform.kinds)) or "none"
        found.append(f"kind is {kind}, expected one that the platform offers ({offered}): add it to its runtimes")
    for name, value in values.items():
        low, high = platform.limits.get(name, (None, None))
        if value is not None and low is not None and high is not None and not low <= value <= high:
            found.append(f"{name} is {value}, expected {low} to {high}: change it or the platform's limits")
    return found
