# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Repeats a module of amazon.aws or community.aws that has failed although AWS has done, or will do, its work.

Either AWS does not know a new resource yet, or a response was lost and the repeated request conflicts with the first.
These modules retry few such errors. Most resources have a unique name, so a second attempt cannot create another one.
The others are first looked up by their tags, or are created by the module _ec2_create.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..common.aws_resources import Resource, tagged
from ..common.consistency import PROPAGATION_TIMEOUT, RETRY_INTERVAL, is_unknown
from ..common.polling import poll

Result = dict[str, Any]
Run = Callable[[Mapping[str, Any]], Result]
"""Runs the module with these arguments."""
Listing = Callable[[str, Mapping[str, str]], Sequence[Resource]]
"""Lists the resources of a kind that belong to the deployment with these tags."""

LISTING_TIMEOUT = 60.0
"""Seconds after which a resource that EC2 has not listed counts as not created."""
# The modules take NotFound for an empty listing, and then crash or fail in words of their own
_MISSED = re.compile(
    r"'NoneType' object|list index out of range|Failed to describe newly created|VPC with Id \S+ not found"
    r"|No (?:launch template|auto scaling group) found"
)
# A request conflicts with its own earlier copy: of another attempt, or one whose lost response made botocore repeat it
_REPEATED = re.compile(r"AlreadyExists|AlreadyAssociated|\.Duplicate\b|InvalidSubnet\.Conflict")
# Some modules drop AWS's error, which may also be a lasting one. They get only a few attempts
_WITHOUT_CAUSE = re.compile(r"Failed to [a-z ]+$")
_BLIND_ATTEMPTS = 8
_ROUTE_TABLE = "amazon.aws.ec2_vpc_route_table"


@dataclass(frozen=True)
class _Unnamed:
    """A kind of resource of which each attempt could create another one.

    kind: its name in aws_deployment_info.
    before_creation: matches the errors that prove that nothing was created.
    option: the module's option for the ID of an existing one. Without one, the module has no work after the creation.
    result: in that case, the module's result for an ID.
    """

    kind: str
    before_creation: str
    option: str = ""
    result: Callable[[str], Result] = lambda _identifier: {}


_UNNAMED = {
    _ROUTE_TABLE: _Unnamed("route_tables", "the CreateRouteTable operation", "route_table_id"),
    "amazon.aws.ec2_instance": _Unnamed(
        "instances", "the RunInstances operation", result=lambda one: {"instance_ids": [one]}
    ),
}


def create_and_run(module: str, arguments: Mapping[str, Any], create: Run, run: Run, listing: Listing) -> Result:
    """Like run_with_retries, but `create`, which runs _ec2_create, takes the requests that must not be sent twice."""
    tags = arguments.get("tags")
    if module == "amazon.aws.ec2_eip":
        created = create({"type": "elastic-ip", "tags": tags})
        return created if created.get("failed") else {"changed": True, "allocation_id": created["id"]}
    if module == "amazon.aws.ec2_vpc_igw" and not arguments.get("internet_gateway_id"):
        created = create({"type": "internet-gateway", "tags": tags, "vpc_id": arguments["vpc_id"]})
        if created.get("failed") or created["id"]:
            return created | {"gateway_id": created.get("id")}
    if module == "amazon.aws.ec2_vpc_net" and not arguments.get("vpc_id"):
        named = {**arguments["tags"], "Name": arguments["name"]}
        created = create({"type": "vpc", "tags": named, "cidr_block": arguments["cidr_block"]})
        if created.get("failed"):
            return created
        return run_with_retries(module, {**arguments, "vpc_id": created["id"]}, run, listing) | {"changed": True}
    return run_with_retries(module, arguments, run, listing)


def run_with_retries(module: str, arguments: Mapping[str, Any], run: Run, listing: Listing) -> Result:
    """Run the module until it succeeds, fails for another reason, or PROPAGATION_TIMEOUT has passed."""
    first = _checked(module, arguments, run(arguments))
    if not (_is_transient(first) or _lacks_cause(first)):
        return first
    attempts = _Attempts(module, dict(arguments), run, listing, first)
    last = poll(attempts.repeat, attempts.is_final, PROPAGATION_TIMEOUT, RETRY_INTERVAL)
    if _is_early(last):
        cause = last.get("msg") or "AWS did not list a resource"
        message = (
            f"{module} has failed for {PROPAGATION_TIMEOUT:g} s ({cause}); expected AWS to know a new resource by "
            "then: check that it exists, and repeat this command"
        )
        return {"failed": True, "msg": message}
    # The last attempt may find the work of an earlier one
    return last if last.get("failed") else last | {"changed": True}


@dataclass
class _Attempts:
    """The attempts after the first one, which has failed."""

    module: str
    arguments: dict[str, Any]
    run: Run
    listing: Listing
    last: Result
    blind: int = 0

    def is_final(self, result: Result) -> bool:
        """Whether another attempt is needless or useless."""
        if _lacks_cause(result):
            return self.blind >= _BLIND_ATTEMPTS
        return not _is_transient(result)

    def repeat(self) -> Result:
        """Run the module again, on the resource that an earlier attempt has created."""
        unnamed = _UNNAMED.get(self.module)
        if unnamed and not self.arguments.get(unnamed.option) and unnamed.before_creation not in _error(self.last):
            created = self._created(unnamed)
            if created and not unnamed.option:
                return unnamed.result(created)
            if created:
                self.arguments |= {unnamed.option: created, "lookup": "id"}
        self.last = _checked(self.module, self.arguments, self.run(self.arguments))
        self.blind += _lacks_cause(self.last)
        return self.last

    def _created(self, unnamed: _Unnamed) -> str:
        """The ID of the resource that the last attempt has created, or an empty string."""
        tags = self.arguments["tags"]
        name = {"Name": self.arguments.get("name") or tags["Name"]}
        found = poll(
            lambda: [
                one for one in tagged(self.listing(unnamed.kind, tags), name) if one.get("state") != "shutting-down"
            ],
            bool,
            LISTING_TIMEOUT,
            RETRY_INTERVAL,
        )
        return found[0]["id"] if found else ""


def _error(result: Result) -> str:
    """The text of a failure, or an empty string. A module that crashes may return only an exception."""
    return str(result.get("msg") or result.get("exception")) if result.get("failed") else ""


def _is_early(result: Result) -> bool:
    """Whether the module has failed because AWS does not know a resource."""
    return is_unknown(_error(result)) or bool(_MISSED.search(_error(result)))


def _is_transient(result: Result) -> bool:
    """Whether a later attempt can succeed, once AWS lists a new resource."""
    return _is_early(result) or bool(_REPEATED.search(_error(result)))


def _lacks_cause(result: Result) -> bool:
    return bool(_WITHOUT_CAUSE.search(_error(result)))


def _checked(module: str, arguments: Mapping[str, Any], result: Result) -> Result:
    """The result, or a failure if ec2_vpc_route_table has skipped the subnets because EC2 did not know one of them."""
    if module != _ROUTE_TABLE or result.get("failed"):
        return result
    associated = {one.get("subnet_id") for one in result["route_table"].get("associations", [])}
    if missing := [one for one in arguments.get("subnets") or [] if one not in associated]:
        return result | {
            "failed": True,
            "msg": f"Failed to describe newly created associations of {', '.join(missing)}",
        }
    return result
