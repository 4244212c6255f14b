"""EC2 is eventually consistent: a listing may lack a resource that another request has returned."""

from __future__ import annotations

from itertools import cycle
from typing import Any

from moto.core.utils import utcnow
from moto.ec2.exceptions import InvalidInstanceIdError
from moto.ec2.responses.instances import InstanceResponse
from moto.ec2.responses.security_groups import SecurityGroups
from moto.ec2.responses.subnets import Subnets

from lab.aws import faults
from lab.aws.moto_fixes.patching import replace


def _is_listed(instance: Any, delay: float) -> bool:
    return bool((utcnow() - instance.lab_created).total_seconds() >= delay)


def apply() -> None:
    """Patch the listings."""
    _delay_instances()
    _empty_some(InstanceResponse, "describe_instances", "Reservations")
    _empty_some(SecurityGroups, "describe_security_groups", "SecurityGroups")
    _empty_some(Subnets, "describe_subnets", "Subnets")


def _empty_some(responses: Any, method: str, key: str) -> None:
    is_stale = cycle((True, True, False))

    def describe(self: Any) -> Any:
        answer = original(self)
        is_affected = self._get_action() in faults.listed(faults.STALE_LISTINGS)
        if is_affected and "tag:Cluster" in self._filters_from_querystring() and next(is_stale):
            answer.result[key] = []
        return answer

    original = replace(responses, method, describe)


def _delay_instances() -> None:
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
