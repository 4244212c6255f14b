"""EC2 is eventually consistent: DescribeInstances may not know an instance that RunInstances has returned."""

from __future__ import annotations

from typing import Any

from moto.core.utils import utcnow
from moto.ec2.exceptions import InvalidInstanceIdError
from moto.ec2.responses.instances import InstanceResponse

from lab import faults
from lab.moto_fixes.patching import replace


def _is_listed(instance: Any, delay: float) -> bool:
    return bool((utcnow() - instance.lab_created).total_seconds() >= delay)


def apply() -> None:
    """Hide new instances. Filters find them later than their IDs do, so one answer proves nothing about the next."""

    def describe_instances(self: Any) -> Any:
        answer = original(self)
        for delay in map(float, faults.listed(faults.LISTING_DELAY)):
            found = answer.result["Reservations"]
            if not self._get_param("InstanceIds"):
                found[:] = [one for one in found if all(_is_listed(vm, 2 * delay) for vm in one.instances)]
            elif unknown := [vm.id for one in found for vm in one.instances if not _is_listed(vm, delay)]:
                raise InvalidInstanceIdError(unknown)
        return answer

    original = replace(InstanceResponse, "describe_instances", describe_instances)
