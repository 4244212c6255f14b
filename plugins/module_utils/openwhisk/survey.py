# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The current deployments, and whether clients can reach them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .client import Client, Refused, Retryable, api_path
from .deployment import Registered, beyond
from .deployments import Deployments, each
from .platform import read_platform

DEFAULT_PACKAGE = "default"


def web_path(namespace: str, name: str) -> str:
    """The path of an action that is exported to the web."""
    return api_path("web", namespace, DEFAULT_PACKAGE, name)


def web_status(client: Client, namespace: str, name: str) -> int:
    """The HTTP status of a web action, without invoking it and without the API key. 0 if there is no response."""
    try:
        return client.request("OPTIONS", web_path(namespace, name), authorized=False).status
    except Refused as refusal:
        return refusal.status
    except Retryable:
        return 0


def survey(client: Client, values: Mapping[str, Any]) -> dict[str, Any]:
    """List the deployments, and return the result of `whisk_deployments_info`.

    Raises:
        WhiskError: the API cannot be queried, or rejects a request.
        ValueError: `parallel` is less than 1, or the API key has no namespace.
    """
    if values["parallel"] < 1:
        raise ValueError(f"parallel is {values['parallel']}, expected 1 or more: change it")
    platform = read_platform(client)
    deployments = Deployments(client, platform.namespace, values["parallel"])
    present = deployments.read()
    found = [present[name] for name in beyond(present, values["prefix"], 0)]

    def describe(deployment: Registered) -> dict[str, Any]:
        result = deployment.as_result()
        if values["details"] and (read := deployments.read_one(deployment.name)):
            result.update({"main": read.main, "parameters": read.parameters})
        if values.get("key") is not None:
            result["requires_key"] = bool(values["key"]) and deployment.requires(values["key"])
        if values["reach"]:
            result["web_status"] = web_status(client, platform.namespace, deployment.name)
        return result

    return {"deployments": each(describe, found, values["parallel"]), "platform": platform.as_result()}
