# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared parts of the EKS modules: waits for a status, asynchronous updates, and tags."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..common.aws_calls import Call, Item, call
from ..common.aws_modules import Read, tag_changes
from ..common.polling import poll

POLL_INTERVAL = 10.0


def wait_spec(seconds: int) -> dict[str, dict[str, Any]]:
    """The options wait and wait_timeout, with a default timeout in seconds."""
    return {"wait": {"type": "bool", "default": True}, "wait_timeout": {"type": "int", "default": seconds}}


def tag_calls(arn: str, found: Mapping[str, str], tags: Mapping[str, str] | None, purge: bool) -> list[Call]:
    """Return the calls that sync the tags of an EKS resource. If tags is None, they are left unchanged."""
    added, removed = tag_changes(found, tags, purge)
    calls = [Call("tag_resource", {"resourceArn": arn, "tags": added})] if added else []
    return calls + ([Call("untag_resource", {"resourceArn": arn, "tagKeys": removed})] if removed else [])


def health_issues(item: Mapping[str, Any]) -> str:
    """Return the health issues that EKS reports for a resource, as text."""
    issues = item.get("health", {}).get("issues", [])
    return "; ".join(f"{issue.get('code', 'unknown')}: {issue.get('message', 'no message')}" for issue in issues)


def wait_for(
    what: str, describe: Read, done: Callable[[Item | None], bool], expected: str, timeout: float
) -> Item | None:
    """Wait until a resource is as expected, at most for a number of seconds, and return it.

    Raises AnsibleAWSError with the actual status if the resource fails or the wait times out.
    """
    found = poll(
        read=describe,
        done=lambda item: done(item) or status_of(item).endswith("FAILED"),
        timeout=timeout,
        interval=POLL_INTERVAL,
    )
    if done(found):
        return found
    issues = health_issues(found or {})
    raise AnsibleAWSError(
        f"{what} is {status_of(found)}{f' ({issues})' if issues else ''} after at most {timeout:g} s; "
        f"expected {expected}; "
        + ("fix the cause, delete the resource and run again" if issues else "run again, or raise wait_timeout")
    )


def status_of(item: Item | None) -> str:
    """Return a resource's status; one that does not exist is absent."""
    return "absent" if item is None else str(item.get("status", "present"))


def wait_until_active(what: str, describe: Read, timeout: float) -> Item | None:
    """Wait until a resource is created, healthy and not being updated."""
    return wait_for(what, describe, lambda item: status_of(item) == "ACTIVE", "ACTIVE", timeout)


def wait_until_settled(what: str, describe: Read, timeout: float) -> Item | None:
    """Wait until a resource accepts updates, whether healthy or not, or does not exist."""
    return wait_for(
        what, describe, lambda item: not status_of(item).endswith("ING"), "a status that allows changes", timeout
    )


def wait_until_gone(what: str, describe: Read, timeout: float) -> None:
    """Wait until a resource is deleted."""
    wait_for(what, describe, lambda item: item is None, "it to be deleted", timeout)


def apply(client: Any, calls: Sequence[Call], owner: Mapping[str, str], timeout: float, wait: bool) -> None:
    """Make calls in order. Wait for each update before the next one, and for the last one only if requested.

    owner: the arguments, besides the update's id, by which DescribeUpdate finds an update.
    """
    for number, one in enumerate(calls, start=1):
        answer = call(client, one.operation, **one.arguments)
        if one.update and (wait or any(later.update for later in calls[number:])):
            wait_for_update(client, one.operation, answer["update"]["id"], owner, timeout)


def wait_for_update(client: Any, operation: str, update: str, owner: Mapping[str, str], timeout: float) -> None:
    """Wait until EKS has completed an update.

    Raises AnsibleAWSError with the EKS error messages if it fails or times out.
    """
    found = poll(
        read=lambda: call(client, "describe_update", updateId=update, **owner)["update"],
        done=lambda item: item["status"] != "InProgress",
        timeout=timeout,
        interval=POLL_INTERVAL,
    )
    if found["status"] != "Successful":
        errors = "; ".join(f"{item.get('errorCode')}: {item.get('errorMessage')}" for item in found.get("errors", []))
        raise AnsibleAWSError(
            f"{operation} of {', '.join(owner.values())}: update {update} is {found['status']}"
            f"{f' ({errors})' if errors else ''} after at most {timeout:g} s; expected Successful; "
            "fix the cause and run again"
        )
