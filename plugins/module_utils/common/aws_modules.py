# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared parts of the modules that call AWS: options, creation, tags and results."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from ansible.module_utils.common.dict_transformations import camel_dict_to_snake_dict
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule
from ansible_collections.amazon.aws.plugins.module_utils.tagging import compare_aws_tags

from .aws_calls import LISTING_TIMEOUT, Item, code_of, response_or_error
from .consistency import is_unknown
from .polling import poll

Read = Callable[[], "Item | None"]
# Seconds to wait for a new IAM role to propagate, and the errors that EKS returns until it sees the role, its trust
# policy and its permissions. They occur only on real AWS, briefly and intermittently. The messages are those that the
# Terraform provider retries on, in internal/service/eks/cluster.go of hashicorp/terraform-provider-aws
ROLE_TIMEOUT = 120.0
ROLE_INTERVAL = 2.0
ROLE_UNKNOWN = re.compile(
    r"Invalid(?:Parameter|Request)\w*.*(?:"
    r"\brole\b.*(?:could not be assumed|does not exist|trusted entity|doesn't have the Amazon EKS Managed Policies)"
    r"|Error in role params"
    r"|\brole's policy must include"
    r"|unable to assume the service-linked role)",
    re.I | re.S,
)
# Response keys with user-defined content, which must not be converted to snake_case
VERBATIM = ["tags", "labels"]
TAG_SPEC: dict[str, dict[str, Any]] = {
    "tags": {"type": "dict", "aliases": ["resource_tags"]},
    "purge_tags": {"type": "bool", "default": True},
}
STATE_SPEC: dict[str, dict[str, Any]] = {
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"}
}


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


def snake_cased(item: Item | None) -> Item | None:
    """Return a resource in snake_case; tags and labels keep the user's spelling."""
    return None if item is None else camel_dict_to_snake_dict(item, ignore_list=VERBATIM)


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


def run(service: str, key: str, spec: Mapping[str, Any], work: Work, **options: Any) -> None:
    """Run a module that manages one resource, and exit with its result or its error.

    service: the boto3 client's name.
    key: the key of the resource in the result.
    spec: the argument spec, without state and tags.
    options: further options of AnsibleAWSModule, such as required_if.
    """
    module = AnsibleAWSModule(argument_spec={**spec, **STATE_SPEC, **TAG_SPEC}, supports_check_mode=True, **options)
    exit_with(module, lambda _module: work(module.client(service), module.params, module.check_mode).as_dict(key))


def run_info(service: str, key: str, spec: Mapping[str, Any], work: Listing) -> None:
    """Run a read-only module, and exit with a list under a key."""
    module = AnsibleAWSModule(argument_spec=dict(spec), supports_check_mode=True)

    def listing(task: AnsibleAWSModule) -> Item:
        return {"changed": False, key: [snake_cased(item) for item in work(task.client(service), task.params)]}

    exit_with(module, listing)


def exit_with(module: AnsibleAWSModule, work: Callable[[AnsibleAWSModule], Mapping[str, Any]]) -> None:
    """Exit with the result of a module's work, which can have `warnings` and `failed`, or with the error of AWS."""
    try:
        result = dict(work(module))
    except AnsibleAWSError as error:
        module.fail_json(msg=str(error))
    for warning in result.pop("warnings", []):
        module.warn(warning)
    if result.pop("failed", False):
        module.fail_json(**result)
    module.exit_json(**result)
