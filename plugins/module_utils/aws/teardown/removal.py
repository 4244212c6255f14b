# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deletes a cluster's AWS resources stage by stage, and finds out what blocks the remaining ones."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any

with suppress(ImportError):  # AnsibleAWSModule reports the missing library
    from botocore.exceptions import ClientError

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule
from ansible_collections.amazon.aws.plugins.module_utils.retries import AWSRetry

from ...common.aws_calls import described
from ...common.polling import poll
from ...eks.common import health_issues
from ..deployment.kinds import KINDS_BY_NAME, Owner, Resource, Resources, belongs_to, to_resource
from ..deployment.listing import (
    THREADS,
    Clients,
    connect,
    list_items,
    list_kind,
    list_resources,
    unproven_load_balancers,
)
from .calls import Call, removal_phases, removals
from .endpoints import deletion_advice, endpoints_of, release_advice
from .holders import QUERIES, Holder, attached_instance, filter_value, holds
from .order import NEEDED_BY, dependents
from .plan import STAGES, Step, describe, lines_of, plan_removal, summarize, untagged_addresses
from .users import IDENTITY_KINDS, alive, foreign_users, has_live_service, profile_names, users

BUSY_CODES = frozenset(
    {
        "DeleteConflict",
        "DependencyViolation",
        "InvalidIPAddress.InUse",
        "InvalidNetworkInterface.InUse",
        "OperationAbortedException",
        "ResourceInUse",
        "ResourceInUseException",
        "ScalingActivityInProgress",
        "VolumeInUse",
    }
)
# EC2's message, under a generic error code, for a network interface that is attached or being detached
BUSY_WORDS = "is currently in use"
GONE_CODES = frozenset(
    {"Gateway.NotAttached", "LoadBalancerNotFound", "NatGatewayNotFound", "NoSuchEntity", "ResourceNotFoundException"}
)
_DENIED_CODES = frozenset({"AccessDenied", "AccessDeniedException", "AuthFailure", "UnauthorizedOperation"})
# When EC2 denies a call on an association that no longer exists, the ARN in its message ends with this
_UNRESOLVED = ":*/*"
# States in which a resource cannot be deleted, by kind
UNSETTLED = {
    "eks_clusters": ("CREATING", "PENDING", "UPDATING"),
    "eks_nodegroups": ("CREATING", "UPDATING"),
    "nat_gateways": ("pending",),
}
POLL_INTERVAL = 5.0
# Seconds for which a listing may still show a deleted resource
_STALE_SECONDS = 10.0


@dataclass(frozen=True)
class Removal:
    """The options and the progress of one teardown.

    clients: boto3 clients by service.
    owner: identifies the resources that may be deleted.
    wait_timeout: seconds to wait for the deletion of instances, gateways and groups.
    release_timeout: seconds to wait for a resource in use to be released.
    deleted: the IDs of the resources deleted so far, which AWS may still list.
    remaining: the IDs of the resources that could not be deleted, or that others are kept for.
    """

    clients: Clients
    owner: Owner
    wait_timeout: float
    release_timeout: float
    deleted: set[str] = field(default_factory=set)
    remaining: set[str] = field(default_factory=set)


@dataclass(frozen=True)
class Leftover:
    """A resource that could not be removed, and why."""

    kind: str
    resource: Resource
    reason: str

    def as_dict(self) -> dict[str, str]:
        """Return the leftover as a module returns it."""
        return {
            "kind": self.kind,
            "id": self.resource["id"],
            "name": self.resource["name"],
            "reason": self.reason,
            "text": f"{describe(self.kind, self.resource)}: {self.reason}",
        }


@dataclass(frozen=True)
class Outcome:
    """The outcome of a call. `final` means that a retry is useless, and `reason` is empty on success."""

    final: bool
    reason: str


def remove_stages(removal: Removal, stages: Iterable[str]) -> list[Leftover]:
    """Run the stages and return the resources that are left. A failure does not skip the later stages.

    Raises AnsibleAWSError when AWS cannot be reached or listed.
    """
    return [left for stage in STAGES if stage in set(stages) for left in remove_stage(removal, stage)]


def remove_stage(removal: Removal, stage: str) -> list[Leftover]:
    """Delete the current resources of one stage, all kinds in parallel, except those that are still needed."""
    listed = list_resources(removal.clients, {*STAGES[stage], "vpcs"}, removal.owner)
    steps = [step for step in plan_removal(listed, [stage]) if not step.goes_with]
    left = _needed(removal, steps)
    kept = {one.resource["id"] for one in left}
    free = [step for step in steps if step.resource["id"] not in kept]
    with ThreadPoolExecutor(max_workers=THREADS) as pool:
        for found in pool.map(lambda kind: remove_kind(removal, kind, resources_of(free, kind)), STAGES[stage]):
            left += found
    removal.remaining.update(one.resource["id"] for one in left)
    removal.deleted.update({step.resource["id"] for step in free} - removal.remaining)
    return left


def _needed(removal: Removal, steps: Sequence[Step]) -> list[Leftover]:
    """Return the steps' resources that must be kept because a remaining resource needs them.

    The remaining resources are listed in AWS, because another task may have run their stage.
    """
    kinds = {other for step in steps for other in NEEDED_BY.get(step.kind, ())}
    kinds = {kind for kind in kinds if KINDS_BY_NAME[kind].service in removal.clients}

    def read() -> list[tuple[Step, list[Holder]]]:
        listed = list_resources(removal.clients, kinds, removal.owner)
        remaining = {kind: [one for one in listed[kind] if one["id"] not in removal.deleted] for kind in listed}
        return [(step, found) for step in steps if (found := holders_of(step, remaining))]

    def holders_of(step: Step, remaining: Resources) -> list[Holder]:
        found = dependents(step.kind, step.resource, remaining)
        found = found or users(removal.clients, removal.owner, step.kind, step.resource)
        return [holder for holder in found if holder.resource["id"] not in removal.deleted]

    def ids(found: Iterable[tuple[Step, list[Holder]]]) -> set[str]:
        return {holder.resource["id"] for _step, holders in found for holder in holders}

    needed = poll(read, lambda found: ids(found) <= removal.remaining, _stale_seconds(removal), POLL_INTERVAL)
    removal.remaining.update(ids(needed))
    return [Leftover(step.kind, step.resource, _kept_for(removal.owner, step, holders)) for step, holders in needed]


def _kept_for(owner: Owner, step: Step, holders: Sequence[Holder]) -> str:
    """Name the first holder, and every instance profile through which a role is used."""
    others = [one for one in holders if one.kind != "instance_profiles"]
    more = f" and {len(others) - 1} more" if len(others) > 1 else ""
    names = [f"{describe(one.kind, one.resource)}{more}" for one in others[:1]]
    names += [f"instance profile {name}" for name in profile_names(holders) if step.kind == "iam_roles"]
    advice = deletion_advice(step.kind, step.resource["id"], owner.region)
    return "; ".join([f"kept for {', '.join(names)}", *advice])


def _kept_for_others(clients: Clients, owner: Owner, steps: Iterable[Step]) -> list[Leftover]:
    """Return the roles and instance profiles that a teardown keeps, because somebody else uses them."""
    return [
        Leftover(step.kind, step.resource, _kept_for(owner, step, holders))
        for step in steps
        if step.kind in IDENTITY_KINDS and (holders := foreign_users(clients, owner, step.kind, step.resource))
    ]


def _stale_seconds(removal: Removal) -> float:
    return min(_STALE_SECONDS, removal.release_timeout)


def resources_of(steps: Iterable[Step], kind: str) -> list[Resource]:
    """Return the resources of one kind among steps."""
    return [step.resource for step in steps if step.kind == kind]


def remove_kind(removal: Removal, kind: str, resources: Sequence[Resource]) -> list[Leftover]:
    """Delete resources of one kind, wait until AWS no longer lists them, and return the remaining ones."""
    if not resources:
        return []
    left: dict[str, Leftover] = {}
    for phase in removal_phases(kind, settled(removal, kind, resources)):
        calls = [call for call in phase if not any(resource["id"] in left for resource in call.resources)]
        with ThreadPoolExecutor(max_workers=THREADS) as pool:
            outcomes = list(pool.map(lambda call: call_with_retries(removal, kind, call), calls))
        left |= {
            resource["id"]: Leftover(kind, resource, outcome.reason)
            for call, outcome in zip(calls, outcomes, strict=True)
            if outcome.reason
            for resource in call.resources
        }
    expected = {resource["id"] for resource in resources} - left.keys()
    return [*left.values(), *wait_until_gone(removal, kind, expected)]


def settled(removal: Removal, kind: str, resources: Sequence[Resource]) -> list[Resource]:
    """Return the resources once none is being created or updated, because AWS may reject a deletion until then."""
    if kind not in UNSETTLED:
        return list(resources)
    listed = poll(
        read=lambda: list_kind(removal.clients, KINDS_BY_NAME[kind], removal.owner),
        done=lambda found: all(resource["state"] not in UNSETTLED[kind] for resource in found),
        timeout=removal.wait_timeout,
        interval=POLL_INTERVAL,
    )
    # A listing can omit a new resource that the previous one has shown
    return list({resource["id"]: resource for resource in (*resources, *listed)}.values())


def call_with_retries(removal: Removal, kind: str, call: Call) -> Outcome:
    """Make a call, and retry while the resource is in use but about to be released."""
    send = described(try_call, f"call {call.operation} with {dict(call.arguments)}")
    attempt: Callable[[], Outcome] = partial(send, removal, kind, call)
    return poll(
        read=attempt,
        done=lambda outcome: outcome.final,
        timeout=removal.release_timeout,
        interval=POLL_INTERVAL,
    )


def try_call(removal: Removal, kind: str, call: Call) -> Outcome:
    """Make a call once. A resource that is already gone counts as a success.

    Raises botocore's BotoCoreError when AWS cannot be reached.
    """
    client = removal.clients[KINDS_BY_NAME[kind].service]
    try:
        answer = AWSRetry.jittered_backoff()(getattr(client, call.operation))(**call.arguments)
    except ClientError as error:
        return classify_error(removal, kind, call, error.response["Error"])
    if answer and (failures := answer.get("Unsuccessful")):  # how DeleteVpcEndpoints reports an error
        return classify_error(removal, kind, call, failures[0]["Error"])
    return Outcome(final=True, reason="")


def classify_error(removal: Removal, kind: str, call: Call, error: Mapping[str, Any]) -> Outcome:
    """Classify an AWS error response and describe its cause."""
    code, message = error["Code"], error.get("Message", "no message")
    if code.endswith(".NotFound") or code in GONE_CODES or "group name not found" in message.lower():
        # NotFound can also refer to another resource: ReleaseAddress reports it for a deleted NAT gateway's interface
        if call in removals(kind, call.resources) and _still_needed(removal, kind, call):
            return Outcome(final=False, reason=f"{call.operation}: {code}: {message}")
        return Outcome(final=True, reason="")
    # A deleted resource or association has no tags, so a policy with a tag condition denies the call. Such a denial
    # counts as success once the resource is no longer listed
    if code in _DENIED_CODES and poll(
        lambda: not _still_needed(removal, kind, call), bool, _stale_seconds(removal), POLL_INTERVAL
    ):
        return Outcome(final=True, reason="")
    holders = [holder for resource in call.resources for holder in find_holders(removal, kind, resource)]
    held = f", blocked by {'; '.join(holder.text for holder in holders)}" if holders else ""
    # EC2 denies ReleaseAddress for some time after the address's NAT gateway was deleted
    is_early = (call.operation, code) == ("release_address", "AuthFailure") or _UNRESOLVED in message
    is_busy = code in BUSY_CODES or BUSY_WORDS in message or is_early
    final = not is_busy or any(_is_lasting(removal, holder) for holder in holders)
    advice = _advice(removal, kind, call.resources[0]["id"], holders)
    return Outcome(final, "; ".join([f"{call.operation}: {code}: {message}{held}", *advice]))


def _is_lasting(removal: Removal, holder: Holder) -> bool:
    """Whether a holder remains however long the teardown waits, because its instance, endpoint or service is alive."""
    if instance := attached_instance(holder.resource):
        return bool(alive(removal.clients, "instances", {"instance-id": instance}))
    if endpoints := endpoints_of([holder]):
        found = alive(removal.clients, "guardduty_endpoints", {"vpc-id": holder.resource["vpc_id"]})
        return any(one["id"] in endpoints for one in found)
    if holder.kind == "network_interfaces" and has_live_service(removal.clients, removal.owner, holder.resource):
        return True
    # The deployment's own security groups are deleted in the same stage, which releases the resource
    return holder.lasting and not is_own_security_group(removal.owner, holder)


def _advice(removal: Removal, kind: str, identifier: str, holders: Sequence[Holder]) -> list[str]:
    region = removal.owner.region
    if kind == "subnets" and (endpoints := endpoints_of(holders)):
        own = {one["id"] for one in list_kind(removal.clients, KINDS_BY_NAME["guardduty_endpoints"], removal.owner)}
        return [release_advice(endpoint, identifier, region) for endpoint in endpoints if endpoint not in own]
    return deletion_advice(kind, identifier, region)


def _still_needed(removal: Removal, kind: str, call: Call) -> bool:
    """Whether a new listing of the call's resources still requires the call."""
    ids = {resource["id"] for resource in call.resources}
    listed = [one for one in list_kind(removal.clients, KINDS_BY_NAME[kind], removal.owner) if one["id"] in ids]
    planned = [(one.operation, one.arguments) for phase in removal_phases(kind, listed) for one in phase]
    # The arguments of a call for several resources change as soon as one of them is gone
    return bool(planned) if len(ids) > 1 else (call.operation, call.arguments) in planned


def is_own_security_group(owner: Owner, holder: Holder) -> bool:
    """Whether a holder is one of our security groups, or one that Kubernetes created for us."""
    marks = (owner, owner.tags_of(KINDS_BY_NAME["kubernetes_security_groups"]))
    return holder.kind == "security_groups" and any(belongs_to(holder.resource, tags) for tags in marks)


def find_holders(removal: Removal, kind: str, held: Resource) -> list[Holder]:
    """Return what keeps a resource in use, whoever owns it."""
    candidates = [
        Holder(query.kind, to_resource(KINDS_BY_NAME[query.kind], item))
        for query in QUERIES.get(kind, ())
        for item in list_items(removal.clients, KINDS_BY_NAME[query.kind], {query.filter: filter_value(held)})
    ]
    return [holder for holder in candidates if holds(holder, held) and holder.resource["id"] not in removal.deleted]


def wait_until_gone(removal: Removal, kind: str, ids: Iterable[str]) -> list[Leftover]:
    """Wait until AWS no longer lists the resources, and return those that are still listed at the timeout."""
    expected = set(ids)
    if not expected:
        return []
    remaining = poll(
        read=lambda: [
            resource
            for resource in list_kind(removal.clients, KINDS_BY_NAME[kind], removal.owner)
            if resource["id"] in expected
        ],
        done=lambda resources: all(map(_deletion_failure, resources)),
        timeout=removal.wait_timeout,
        interval=POLL_INTERVAL,
    )
    reason = f"still exists {removal.wait_timeout:.0f} s after its deletion was requested"
    return [Leftover(kind, resource, _deletion_failure(resource) or reason) for resource in remaining]


def _deletion_failure(resource: Resource) -> str:
    """Return why EKS failed to delete a resource, or an empty string. The next teardown retries the deletion."""
    return f"DELETE_FAILED ({health_issues(resource)})" if resource.get("state") == "DELETE_FAILED" else ""


def teardown(module: AnsibleAWSModule, owner: Owner) -> dict[str, Any]:
    """Delete a cluster according to the module's parameters, or in check mode report what would be deleted.

    Returns the module's result. Raises AnsibleAWSError when AWS cannot be reached or listed.
    """
    stages = module.params["stages"] or list(STAGES)
    clients = connect(module, KINDS_BY_NAME)
    before = list_resources(clients, {*(kind for stage in stages for kind in STAGES[stage]), "vpcs"}, owner)
    steps = plan_removal(before, stages)
    kept = _kept_for_others(clients, owner, steps) if module.check_mode else []
    steps = [replace(step, is_kept=any(one.resource is step.resource for one in kept)) for step in steps]
    result: dict[str, Any] = {
        "changed": any(not (step.goes_with or step.is_kept) for step in steps),
        "plan": [step.as_dict() for step in steps],
        "stages": summarize(steps),
        "untagged_addresses": untagged_addresses(before),
        "diff": {"before": lines_of((step.kind, step.resource) for step in steps), "after": ""},
    }
    if module.check_mode:
        result["untagged_load_balancers"] = unproven_load_balancers(clients, owner, before.get("security_groups", []))
        result["kept"] = [item.as_dict() for item in kept]
        result["diff"]["after"] = lines_of((item.kind, item.resource) for item in kept)
    else:
        removal = Removal(clients, owner, module.params["wait_timeout"], module.params["release_timeout"])
        left = remove_stages(removal, stages)
        result["left"] = [item.as_dict() for item in left]
        result["diff"]["after"] = lines_of((item.kind, item.resource) for item in left)
    return result
