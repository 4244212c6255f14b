"""EC2's errors when an Availability Zone has no capacity for an instance type."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any

from moto.core.serialize import EC2Serializer
from moto.ec2.exceptions import EC2ClientError

from lab.aws import faults
from lab.aws.moto_fixes.patching import replace


class InsufficientCapacity(EC2ClientError):
    """A server error, which SDKs retry."""


def apply() -> None:
    """Return the error with its status: moto gives every error of EC2 the status 400."""

    def to_response(self: Any, response: Any, error: Exception, *args: Any) -> Any:
        result = original(self, response, error, *args)
        if isinstance(error, InsufficientCapacity):
            result["status_code"] = HTTPStatus.INTERNAL_SERVER_ERROR.value
        return result

    original = replace(EC2Serializer, "_serialized_error_to_response", to_response)


def require(instance_type: str, zone: str, *, is_start: bool = False) -> None:
    """Raise EC2's error during a shortage. That of StartInstances names neither the type nor the zone."""
    if f"{instance_type}:{zone}" in faults.listed(faults.SHORTAGES):
        launch = (
            f"We currently do not have sufficient {instance_type} capacity in the Availability Zone you requested"
            f" ({zone}). Our system will be working on provisioning additional capacity."
        )
        raise InsufficientCapacity("InsufficientInstanceCapacity", "Insufficient capacity." if is_start else launch)
