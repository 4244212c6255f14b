"""The account's plan: on the Free plan, EC2 launches only instance types that are eligible for the Free Tier."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable
from typing import Any

from moto.core import DEFAULT_ACCOUNT_ID
from moto.ec2.models.instance_types import INSTANCE_TYPES
from moto.ec2.models.instances import InstanceBackend, Reservation
from moto.moto_server.werkzeug_app import DomainDispatcherApplication

from lab.aws.moto_fixes.patching import ec2_error, replace

_TARGET = "AWSFreeTierService.GetAccountPlanState"
_NOT_ELIGIBLE = (
    "The specified instance type is not eligible for Free Tier. For a list of Free Tier instance types, run "
    "'describe-instance-types' with the filter 'free-tier-eligible=true'."
)


def _plan() -> str:
    """FREE, PAID, or nothing for an account that is older than the plans."""
    return os.environ.get("LAMBDAFS_LAB_ACCOUNT_PLAN", "").upper()


def _plan_state() -> tuple[str, dict[str, str]]:
    if not _plan():
        message = f"Missing data for account: {DEFAULT_ACCOUNT_ID}"
        return "400 Bad Request", {"__type": "ResourceNotFoundException", "message": message}
    return "200 OK", {"accountId": DEFAULT_ACCOUNT_ID, "accountPlanType": _plan(), "accountPlanStatus": "ACTIVE"}


def apply() -> None:
    """Implement GetAccountPlanState, which moto lacks, and reject launches as the plan does."""
    original_call = DomainDispatcherApplication.__call__
    original_run = InstanceBackend.run_instances

    def call(self: Any, environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
        if environ.get("HTTP_X_AMZ_TARGET") != _TARGET:
            answered: Iterable[bytes] = original_call(self, environ, start_response)
            return answered
        status, state = _plan_state()
        body = json.dumps(state).encode()
        start_response(status, [("Content-Type", "application/x-amz-json-1.0"), ("Content-Length", str(len(body)))])
        return [body]

    def run_instances(self: Any, *args: Any, **kwargs: Any) -> Reservation:
        if (
            _plan() == "FREE"
            and INSTANCE_TYPES.get(kwargs.get("instance_type", ""), {}).get("FreeTierEligible") is False
        ):
            raise ec2_error("InvalidParameterCombination", _NOT_ELIGIBLE)
        return original_run(self, *args, **kwargs)

    replace(DomainDispatcherApplication, "__call__", call)
    replace(InstanceBackend, "run_instances", run_instances)
