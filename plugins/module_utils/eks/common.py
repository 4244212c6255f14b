# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the modules for EKS and for IAM's OIDC providers share: calls, waits, tags, results."""

from __future__ import annotations

import re
import threading
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

with suppress(ImportError):  # AnsibleAWSModule reports the missing library
    from botocore.exceptions import ClientError

from ansible.module_utils.common.dict_transformations import camel_dict_to_snake_dict
from ansible_collections.amazon.aws.plugins.module_utils.errors import AWSErrorHandler
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule
from ansible_collections.amazon.aws.plugins.module_utils.retries import AWSRetry
from ansible_collections.amazon.aws.plugins.module_utils.tagging import compare_aws_tags
from ansible_collections.lambdafs.cluster.plugins.module_utils._consistency import is_unknown
from ansible_collections.lambdafs.cluster.plugins.module_utils.polling import poll

Item = dict[str, Any]
Read = Callable[[], "Item | None"]

POLL_INTERVAL = 10.0
THREADS = 8
# Seconds to wait for a new IAM role to propagate, and the errors that EKS returns until it sees the role, its trust
# policy and its permissions. They occur only on real AWS, briefly and intermittently. The messages are those that the
# Terraform provider retries on, in internal/service/eks/cluster.go of hashicorp/terraform-provider-aws
ROLE_TIMEOUT = 120.0
ROLE_INTERVAL = 2.0
# Seconds to wait for an IAM listing to show a new resource
LISTING_TIMEOUT = 20.0
ROLE_UNKNOWN = re.compile(
    r"Invalid(?:Parameter|Request)\w*.*(?:"
    r"\brole\b.*(?:could not be assumed|does not exist|trusted entity|doesn't have the Amazon EKS Managed Policies)"
    r"|Error in role params"
    r"|\brole's policy must include"
    r"|unable to assume the service-linked role)",
    re.I | re.S,
)
MISSING = ("ResourceNotFoundException", "NoSuchEntity")
# Response keys with user-defined content, which must not be converted to snake_case
VERBATIM = ["tags", "labels"]

TAG_SPEC: dict[str, dict[str, Any]] = {
    "tags": {"type": "dict", "aliases": ["resource_tags"]},
    "purge_tags": {"type": "bool", "default": True},
}
STATE_SPEC: dict[str, dict[str, Any]] = {
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"}
}


def wait_spec(seconds: int) -> dict[str, dict[str, Any]]:
    """The options wait and wait_timeout, with a default timeout in seconds."""
    return {"wait": {"type": "bool", "default": True}, "wait_timeout": {"type": "int", "default": seconds}}


@dataclass(frozen=True)
class Call:
    """One call of AWS's API that changes something.

    operation: the boto3 client's method.
    arguments: its keyword arguments.
    update: whether EKS runs it asynchronously and rejects another update until it finishes.
    """

    operation: str
    arguments: Mapping[str, Any]
    update: bool = False


@dataclass(frozen=True)
class Result:
    """What a module did.

    changed: whether anything differs, or would outside check mode.
    found: the resource as AWS describes it now, None when there is none.
    before: the compared settings as they were.
    after: the compared settings in their desired state.
    """

    changed: bool
    found: Item | None
    before: Mapping[str, Any]
    after: Mapping[str, Any]

    def as_dict(self, key: str) -> dict[str, Any]:
        """Return the result as a module returns it, with the resource below a key."""
        return {
            "changed": self.changed,
            key: snake_cased(self.found),
            "diff": {"before": self.before, "after": self.after},
        }


Work = Callable[[Any, Mapping[str, Any], bool], Result]
Listing = Callable[[Any, Mapping[str, Any]], list[Item]]


def call(client: Any, operation: str, **arguments: Any) -> Item:
    """Make a call, and retry while AWS throttles it.

    Raises AnsibleAWSError, which names the call, when AWS refuses it or cannot be reached.
    """
    describing = AWSErrorHandler.common_error_handler(f"call {operation}")
    answer: Item = describing(AWSRetry.jittered_backoff()(getattr(client, operation)))(**arguments)
    return answer


def answer_or_none(client: Any, operation: str, **arguments: Any) -> Item | None:
    """Return a response, or None if the resource does not exist.

    Raises AnsibleAWSError for any other error.
    """
    try:
        return call(client, operation, **arguments)
    except AnsibleAWSError as error:
        if code_of(error) in MISSING:
            return None
        raise


def read(client: Any, operation: str, key: str, **arguments: Any) -> Item | None:
    """Return the value under a key in a response, or None if the resource does not exist."""
    answer = answer_or_none(client, operation, **arguments)
    return None if answer is None else answer[key]


def list_all(client: Any, operation: str, key: str, **arguments: Any) -> list[Any]:
    """Return the items under a key from all pages of a listing, or none if the cluster no longer exists."""
    found: list[Any] = []
    token: dict[str, str] = {}
    while True:
        page = answer_or_none(client, operation, **arguments, **token)
        if page is None:
            return found
        found += page[key]
        if not page.get("nextToken"):
            return found
        token = {"nextToken": page["nextToken"]}


def code_of(error: AnsibleAWSError) -> str:
    """Return the AWS error code of an error, or an empty string."""
    problem = error.exception
    return str(problem.response["Error"]["Code"]) if isinstance(problem, ClientError) else ""


def describe_all(describe: Callable[[str], Item | None], wanted: Iterable[str]) -> list[Item]:
    """Describe several resources in parallel. Those that were deleted in the meantime are omitted."""
    if not threading.main_thread().is_alive():  # Python is exiting, as after Ctrl-C, and starts no more threads
        return [item for item in map(describe, wanted) if item is not None]
    with ThreadPoolExecutor(max_workers=THREADS) as pool:
        return [item for item in pool.map(describe, wanted) if item is not None]


def snake_cased(item: Item | None) -> Item | None:
    """Return a resource in snake_case; tags and labels keep the user's spelling."""
    return None if item is None else camel_dict_to_snake_dict(item, ignore_list=VERBATIM)


def tag_calls(arn: str, found: Mapping[str, str], tags: Mapping[str, str] | None, purge: bool) -> list[Call]:
    """Return the calls that sync the tags of an EKS resource. If tags is None, they are left unchanged."""
    added, removed = tag_changes(found, tags, purge)
    calls = [Call("tag_resource", {"resourceArn": arn, "tags": added})] if added else []
    return calls + ([Call("untag_resource", {"resourceArn": arn, "tagKeys": removed})] if removed else [])


def tag_changes(
    found: Mapping[str, str], tags: Mapping[str, str] | None, purge: bool
) -> tuple[dict[str, str], list[str]]:
    """Return the tags to set and the keys to remove. Tags reserved by AWS are never removed."""
    if tags is None:
        return {}, []
    added, removed = compare_aws_tags(dict(found), {key: str(value) for key, value in tags.items()}, purge)
    return added, sorted(key for key in removed if not key.startswith("aws:"))


def wanted_tags(found: Mapping[str, str], tags: Mapping[str, str] | None, purge: bool) -> dict[str, str]:
    """Return the tags that a resource has after the sync."""
    added, removed = tag_changes(found, tags, purge)
    return {key: value for key, value in {**found, **added}.items() if key not in removed}


def without_empty(arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return arguments without those that were not given: None; False, 0 and empty lists count as given."""
    return {key: value for key, value in arguments.items() if value is not None}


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


def create(client: Any, operation: str, arguments: Mapping[str, Any], describe: Read) -> Item | None:
    """Create a resource and return the response. Retry while EKS does not know a new IAM role or EC2 resource.

    A response can be lost. If AWS reports that the name is taken and the resource exists, it is ours and None is
    returned. IAM listings can lag by a few seconds, so they are polled in that case.
    """
    outcome = poll(
        read=lambda: response_or_error(client, operation, arguments),
        done=lambda found: not isinstance(found, AnsibleAWSError) or not _is_early(found),
        timeout=ROLE_TIMEOUT,
        interval=ROLE_INTERVAL,
    )
    if not isinstance(outcome, AnsibleAWSError):
        return outcome
    timeout = {"ResourceInUseException": 0.0, "EntityAlreadyExists": LISTING_TIMEOUT}.get(code_of(outcome))
    if timeout is None or not poll(describe, lambda found: found is not None, timeout, ROLE_INTERVAL):
        raise outcome
    return None


def _is_early(error: AnsibleAWSError) -> bool:
    return bool(ROLE_UNKNOWN.search(str(error))) or is_unknown(error)


def response_or_error(client: Any, operation: str, arguments: Mapping[str, Any]) -> Item | AnsibleAWSError:
    """Make a call and return its response or its error."""
    try:
        return call(client, operation, **arguments)
    except AnsibleAWSError as error:
        return error


def delete(client: Any, operation: str, **arguments: Any) -> None:
    """Request a deletion. A resource that is already gone is not an error."""
    try:
        call(client, operation, **arguments)
    except AnsibleAWSError as error:
        if code_of(error) not in MISSING:
            raise


def run(service: str, key: str, spec: Mapping[str, Any], work: Work, **options: Any) -> None:
    """Run a module that manages one resource, and exit with its result or its error.

    service: the boto3 client's name.
    key: the key of the resource in the result.
    spec: the argument spec, without state and tags.
    options: further options of AnsibleAWSModule, such as required_if.
    """
    module = AnsibleAWSModule(argument_spec={**spec, **STATE_SPEC, **TAG_SPEC}, supports_check_mode=True, **options)
    try:
        result = work(module.client(service), module.params, module.check_mode)
    except AnsibleAWSError as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result.as_dict(key))


def run_info(service: str, key: str, spec: Mapping[str, Any], work: Listing) -> None:
    """Run a read-only module, and exit with a list under a key."""
    module = AnsibleAWSModule(argument_spec=dict(spec), supports_check_mode=True)
    try:
        items = work(module.client(service), module.params)
    except AnsibleAWSError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, **{key: [snake_cased(item) for item in items]})


# Released, and kept for code outside the collection
def error_of(client: Any, operation: str, arguments: Mapping[str, Any]) -> AnsibleAWSError | None:
    """Make a call and return its error, or None."""
    answer = response_or_error(client, operation, arguments)
    return answer if isinstance(answer, AnsibleAWSError) else None


# Released names
answer_or_refusal = response_or_error
refusal_of = error_of
spelled = snake_cased
