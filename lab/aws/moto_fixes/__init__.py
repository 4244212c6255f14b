"""Patches for the differences between moto and AWS; one file for each area."""

from __future__ import annotations

from functools import cache
from importlib import import_module

_AREAS = (
    "account_plan",
    "addresses",
    "auto_scaling",
    "capacity",
    "console_output",
    "dependencies",
    "ebs_key",
    "eks_api",
    "identities",
    "images",
    "instances",
    "late_listing",
    "launches",
    "load_balancers",
    "managed_policies",
    "nat_gateways",
    "oidc_providers",
    "public_access",
    "quotas",
    "rule_descriptions",
    "server_certificates",
    "spot",
    "step_functions",
    "tags",
    "volumes",
    "vpc_endpoints",
    "zones",
)


@cache
def apply() -> None:
    """Patch moto in this process, once."""
    for area in _AREAS:
        import_module(f"{__name__}.{area}").apply()
