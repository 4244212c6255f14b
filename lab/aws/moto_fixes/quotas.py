"""Service quotas of EC2, which moto lacks."""

from __future__ import annotations

import os
from typing import Any

from moto.servicequotas.models import ServiceQuotasBackend

from lab.aws import faults
from lab.aws.moto_fixes.patching import replace

SPOT_VCPUS = "L-34B43A08"
EC2_QUOTAS = {
    "L-1216C47A": (
        "Running On-Demand Standard (A, C, D, H, I, M, R, T, Z) instances",
        float(os.environ.get("LAMBDAFS_LAB_VCPU_QUOTA", "1152")),
    ),
    SPOT_VCPUS: ("All Standard (A, C, D, H, I, M, R, T, Z) Spot Instance Requests", 1152.0),
    "L-0263D0A3": ("EC2-VPC Elastic IPs", 5.0),
}


def value(code: str) -> float:
    """The current value of a quota that the lab knows."""
    changed = dict(entry.split(":") for entry in faults.listed(faults.QUOTAS))
    return float(changed.get(code, EC2_QUOTAS[code][1]))


def ec2_quota(code: str, region: str) -> dict[str, Any] | None:
    """One quota as the Service Quotas API describes it, or None for a code that the lab does not know."""
    if code not in EC2_QUOTAS:
        return None
    return {
        "Adjustable": True,
        "GlobalQuota": False,
        "QuotaArn": f"arn:aws:servicequotas:{region}::ec2/{code}",
        "QuotaCode": code,
        "QuotaName": EC2_QUOTAS[code][0],
        "ServiceCode": "ec2",
        "ServiceName": "Amazon Elastic Compute Cloud (Amazon EC2)",
        "Unit": "None",
        "Value": value(code),
    }


def apply() -> None:
    """Patch Service Quotas."""
    original = ServiceQuotasBackend.get_service_quota

    def get_service_quota(self: Any, service_code: str, quota_code: str) -> dict[str, Any]:
        quota = ec2_quota(quota_code, self.region_name) if service_code == "ec2" else None
        return quota if quota is not None else original(self, service_code, quota_code)

    replace(ServiceQuotasBackend, "get_service_quota", get_service_quota)
