# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where clients reach OpenWhisk's API."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._invoker_nodes import is_ready


def api_host(services: Sequence[Mapping[str, Any]], cluster: Mapping[str, Any]) -> str:
    """The load balancer's name or address, or a node's address and port. Empty while there is none.

    Args:
        services: the API's Service, or none.
        cluster: read only for a NodePort: its `nodes`, and the addresses in the API's certificate (`certified`). Such
            a node is kept for as long as it is ready.
    """
    if not services:
        return ""
    spec = services[0].get("spec", {})
    if spec.get("type") != "NodePort":
        balancers = services[0].get("status", {}).get("loadBalancer", {}).get("ingress", [])
        return next(filter(None, (one.get("hostname") or one.get("ip") for one in balancers)), "")
    addresses = [
        entry["address"]
        for node in sorted(filter(is_ready, cluster["nodes"]), key=lambda node: str(node["metadata"]["name"]))
        for entry in node["status"].get("addresses", [])
        if entry["type"] == "InternalIP" and ":" not in entry["address"]
    ]
    port = next(one["nodePort"] for one in spec["ports"] if one.get("name") == "https")
    preferred = [one for one in addresses if one in cluster["certified"]] or addresses
    return f"{preferred[0]}:{port}" if preferred else ""
