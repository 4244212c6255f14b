# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Calls AWS through a boto3 client, with retries, pagination, and errors that name the call."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, TypeVar

with suppress(ImportError):  # AnsibleAWSModule reports the missing library
    from botocore.exceptions import ClientError

from ansible_collections.amazon.aws.plugins.module_utils.errors import AWSErrorHandler
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.retries import AWSRetry

Item = dict[str, Any]
_T = TypeVar("_T")
THREADS = 8
# Seconds to wait for an IAM listing to show a new resource
LISTING_TIMEOUT = 20.0
MISSING = ("ResourceNotFoundException", "NoSuchEntity")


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


def described(function: Callable[..., _T], purpose: str) -> Callable[..., _T]:
    """Wrap a function so that an error of AWS raises AnsibleAWSError "Failed to PURPOSE"."""
    # amazon.aws reads the description as a format string
    literal = purpose.replace("{", "{{").replace("}", "}}")
    wrapped: Callable[..., _T] = AWSErrorHandler.common_error_handler(literal)(function)
    return wrapped


def retried(function: Callable[..., _T], purpose: str) -> Callable[..., _T]:
    """Wrap a function so that it is repeated while AWS throttles it, and raises AnsibleAWSError "Failed to PURPOSE"."""
    return described(AWSRetry.jittered_backoff()(function), purpose)


def read_pages(client: Any, operation: str, arguments: Mapping[str, Any]) -> list[Item]:
    """Return all pages of an operation, or its only response if it has no paginator."""
    if client.can_paginate(operation):
        return list(client.get_paginator(operation).paginate(**arguments))
    return [getattr(client, operation)(**arguments)]


def call(client: Any, operation: str, **arguments: Any) -> Item:
    """Make a call, and retry while AWS throttles it.

    Raises AnsibleAWSError, which names the call, when AWS refuses it or cannot be reached.
    """
    answer: Item = retried(getattr(client, operation), f"call {operation}")(**arguments)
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
    """Return the items under a key from all pages of a listing, or none if their parent no longer exists."""
    try:
        pages = retried(read_pages, f"call {operation}")(client, operation, arguments)
    except AnsibleAWSError as error:
        if code_of(error) in MISSING:
            return []
        raise
    return [item for page in pages for item in page[key]]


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


def without_empty(arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return arguments without those that were not given: None; False, 0 and empty lists count as given."""
    return {key: value for key, value in arguments.items() if value is not None}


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
