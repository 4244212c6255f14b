"""EC2's errors when an Availability Zone has no capacity for an instance type."""

from __future__ import annotations

from moto.ec2.exceptions import EC2ClientError

from lab import faults


class InsufficientCapacity(EC2ClientError):
    """A server error, which SDKs retry."""

    code = 500


def require(instance_type: str, zone: str, *, is_start: bool = False) -> None:
    """Raise EC2's error during a shortage. That of StartInstances names neither the type nor the zone."""
    if f"{instance_type}:{zone}" in faults.listed(faults.SHORTAGES):
        launch = (
            f"We currently do not have sufficient {instance_type} capacity in the Availability Zone you requested"
            f" ({zone}). Our system will be working on provisioning additional capacity."
        )
        raise InsufficientCapacity("InsufficientInstanceCapacity", "Insufficient capacity." if is_start else launch)
