# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Queries AWS for the identity of a run's deployment, and binds the state directory to it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.botocore import get_aws_connection_info
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..aws.account import Account, AwsCallError
from ..aws.deployment.kinds import Owner
from ..aws.deployment.listing import list_resources
from .identity import (
    FALLBACK_REGION,
    Identity,
    IdentityError,
    check_record,
    check_unrecorded,
    read_record,
    write_record,
)

# A deployment creates its VPC or subnets first, and deletes them last. In the user's subnets, its security group
_KINDS = ("vpcs", "subnets", "security_groups", "instances")
_DENIALS = ("UnauthorizedOperation", "AuthFailure", "OptInRequired")


def check_identity(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_identity.

    Raises:
        AnsibleAWSError: AWS cannot be queried.
    """
    try:
        return _check(task)
    except IdentityError as error:
        return {"failed": True, "msg": str(error), "is_rejected": True}
    except AwsCallError as error:
        raise AnsibleAWSError(str(error)) from None


def _check(task: Any) -> dict[str, Any]:
    params, directory = task.params, Path(task.params["directory"])
    recorded, exists = read_record(directory), False
    if params["offline"]:
        if recorded:
            check_record(directory, recorded, _identity(params, ""))
        return {"changed": False}
    earlier = params["earlier"].get("identity", {})
    wanted = _identity(params, earlier.get("account", ""))
    is_first = (earlier, params["earlier"].get("directory")) != (asdict(wanted), str(directory))
    if not params.get("on_aws", True):
        if recorded is None:
            check_unrecorded(directory, wanted, None)
    elif is_first:
        account = _account(task, wanted.region)
        wanted = replace(wanted, account=account.identify())
        if recorded is None:
            instances = _instances(account, wanted)
            check_unrecorded(directory, wanted, instances)
            exists = instances is not None
            if not exists and params["region_from_config"]:
                _check_fallback_region(task, wanted)
    if recorded:
        check_record(directory, recorded, wanted)
    elif (exists or params["claim"]) and not task.check_mode:
        write_record(directory, wanted)
    return {
        "changed": False,
        "identity": asdict(wanted),
        "directory": str(directory),
        "text": str(wanted),
        "origin": f"{wanted.account}/{wanted.region}/{wanted.project}",
        "is_first": is_first,
        "was_seen": exists or recorded is not None,
    }


def _identity(params: Mapping[str, Any], account: str) -> Identity:
    return Identity(account, params["region"], params["project"], params["cluster_name"])


def _account(task: Any, region: str) -> Account:
    _region, endpoint_url, connection = get_aws_connection_info(task)
    return Account(region, endpoint_url, connection)


def _instances(account: Account, identity: Identity) -> list[str] | None:
    """The IDs of the deployment's instances, or None if it does not exist."""
    found = list_resources({"ec2": account.client("ec2")}, _KINDS, Owner(identity.cluster_name, identity.project))
    return [instance["id"] for instance in found["instances"]] if any(found.values()) else None


def _check_fallback_region(task: Any, wanted: Identity) -> None:
    """Releases up to 0.2.0 ignored the region in AWS's configuration file, and deployed to the fallback region."""
    former = replace(wanted, region=FALLBACK_REGION)
    try:
        exists = former != wanted and _instances(_account(task, former.region), former) is not None
    except AnsibleAWSError as error:
        if getattr(error.exception, "response", {}).get("Error", {}).get("Code") in _DENIALS:
            return  # these credentials are confined to their region or partition, so they have deployed nothing there
        raise IdentityError(
            f"Could not check whether there is {former} ({error}); expected an answer, because earlier releases "
            f"deployed there by default: run this again, or set lambdafs_region={wanted.region}."
        ) from error
    if exists:
        raise IdentityError(
            f"AWS's configuration file selects region {wanted.region}, which has no such deployment, but there is "
            f"{former}; expected one region: set lambdafs_region={former.region} to operate that deployment, or "
            f"lambdafs_region={wanted.region} to create a second one."
        )
