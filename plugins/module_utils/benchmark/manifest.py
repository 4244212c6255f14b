# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What is written beside the results of a benchmark, so that it can be repeated."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from ..common.tiers import ALL
from .latency import corrected_latencies

# It covers the default of Hadoop's hadoop.security.sensitive-config-keys
SECRET = re.compile(
    r"(?i)passw(?:or)?d|passphrase|secret|token|credential|access_key|(?:^|[._])auth(?:_system|_guest)?$"
    r"|(?:^|[._]|store|key)(?:pass|pwd)$|(?:access|api|encryption|private)[._-]?key$|account\.key\b|superdigest"
)
_GROUPS = {tier.component: tier.group for tier in ALL} | {"OpenWhiskInvokerNode": "invoker"}


def without_secrets(value: Any) -> Any:
    """A copy without the entries whose name marks them as secret, at any depth."""
    if isinstance(value, Mapping):
        return {key: without_secrets(entry) for key, entry in value.items() if not SECRET.search(str(key))}
    if isinstance(value, (list, tuple)):
        return [without_secrets(entry) for entry in value]
    return value


def benchmark_manifest(facts: Mapping[str, Any], hostvars: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """The manifest.

    Args:
        facts: what was run, when, with what settings, and how it ended; secrets are taken out. `tiers` maps the
            name of a tier to its hosts, whose count, instance types and number of `spot` Instances, if there are
            any, are recorded. Of the deployment's EC2 `instances`, the Availability Zones are recorded.
        hostvars: variables of every host: ec2_instance_type, ec2_image_id, ec2_instance_lifecycle.
    """
    tiers = {
        tier: {
            "count": len(hosts),
            "instance_types": sorted({str(hostvars[host].get("ec2_instance_type", "")) for host in hosts} - {""}),
            "images": sorted({str(hostvars[host].get("ec2_image_id", "")) for host in hosts} - {""}),
        }
        for tier, hosts in facts["tiers"].items()
    }
    for tier, hosts in facts["tiers"].items():
        if spot := sum(hostvars[host].get("ec2_instance_lifecycle") == "spot" for host in hosts):
            tiers[tier]["spot"] = spot
    if (outcome := facts.get("outcome", {})).get("latency_ms"):
        operations = outcome.get("operations", {}).get("successful", 0)
        corrected = corrected_latencies(outcome, facts["system"], facts["benchmark"], operations)
        facts = {**facts, "outcome": {**outcome, **corrected}}
    return {
        "format": 1,
        **without_secrets({key: value for key, value in facts.items() if key not in ("tiers", "instances")}),
        **({"zones": _zones(facts["instances"])} if "instances" in facts else {}),
        "tiers": tiers,
    }


def _zones(instances: Iterable[Mapping[str, Any]]) -> dict[str, list[str]]:
    """The Availability Zones of each tier's instances."""
    zones: dict[str, set[str]] = {}
    for instance in instances:
        if tier := _GROUPS.get(instance["tags"].get("Component")):
            zones.setdefault(tier, set()).add(instance["placement"]["availability_zone"])
    return {tier: sorted(names) for tier, names in sorted(zones.items())}
