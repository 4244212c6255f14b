"""Parses AWS API requests and builds the responses that need no cloud state: pure functions on bytes."""

from __future__ import annotations

import hashlib
import json
import re
import uuid
from collections.abc import Mapping
from dataclasses import dataclass, field
from urllib.parse import parse_qsl
from xml.sax.saxutils import escape

LIMITED_KEY = "LABPOLICYNOTAREALKEY"
"""Access key of an operator who has the shipped IAM policy and nothing else; the other keys may do everything."""

_VERSIONS = {"2016-11-15": "ec2", "2011-06-15": "sts", "2010-05-08": "iam", "2011-01-01": "autoscaling"}
_UNSIGNED_BY_DESIGN = {"AssumeRoleWithSAML", "AssumeRoleWithWebIdentity"}
_JSON_TOKEN = re.compile(rb'"clientRequestToken"\s*:\s*"([^"]+)"')
_READ_ONLY_PREFIXES = ("Describe", "Get", "List", "Simulate", "Decode")


@dataclass(frozen=True)
class ApiRequest:
    """One request.

    Attributes:
        service: signing name such as `ec2`, or an empty string if unknown.
        action: operation such as `RunInstances`; `METHOD /path` for REST services.
        client_token: the caller's idempotency token, or an empty string.
        fingerprint: hash of the whole request.
        parameters: those of its form and its query string.
    """

    service: str
    region: str
    action: str
    is_signed: bool
    client_token: str
    fingerprint: str
    parameters: Mapping[str, str] = field(default_factory=dict, compare=False, repr=False)

    @property
    def changes_something(self) -> bool:
        return not self.action.startswith((*_READ_ONLY_PREFIXES, "GET ", "HEAD "))

    @property
    def may_be_unsigned(self) -> bool:
        return self.action in _UNSIGNED_BY_DESIGN


def read_request(method: str, path: str, headers: dict[str, str], query: str, body: bytes) -> ApiRequest:
    """Parse a request.

    Args:
        headers: by lower-case name.
        query: the query string of the URL.
    """
    authorization = headers.get("authorization", "")
    scope = authorization.partition("Credential=")[2].partition(",")[0].split("/")
    region, service = (scope[-3], scope[-2]) if len(scope) >= 5 else ("", "")
    form = dict(parse_qsl(query))
    if "x-www-form-urlencoded" in headers.get("content-type", ""):
        form.update(parse_qsl(body.decode("utf-8", errors="replace")))
    target = headers.get("x-amz-target", "").rpartition(".")[2]
    signed_by_query = "X-Amz-Signature" in form or "Signature" in form
    # EKS has its token in the JSON body
    in_body = _JSON_TOKEN.search(body) if service == "eks" else None
    content = [method, path, sorted(form.items()), body.hex() if in_body else ""]
    return ApiRequest(
        service=service or _VERSIONS.get(form.get("Version", ""), ""),
        region=region,
        action=form.get("Action") or target or f"{method} {path}",
        is_signed=bool(authorization) or signed_by_query,
        client_token=in_body[1].decode() if in_body else form.get("ClientToken", ""),
        fingerprint=hashlib.sha256(json.dumps(content).encode()).hexdigest(),
        parameters=form,
    )


def error_body(service: str, code: str, message: str) -> bytes:
    """An error document in the format that the service's clients expect."""
    request_id = uuid.uuid4()
    inner = f"<Code>{escape(code)}</Code><Message>{escape(message)}</Message>"
    if service == "ec2":
        text = f"<Response><Errors><Error>{inner}</Error></Errors><RequestID>{request_id}</RequestID></Response>"
    else:
        error = f"<Error><Type>Sender</Type>{inner}</Error>"
        text = f"<ErrorResponse>{error}<RequestId>{request_id}</RequestId></ErrorResponse>"
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{text}'.encode()


def unsigned_answer(service: str) -> tuple[str, bytes]:
    """Status line and body of AWS's response to a request without credentials."""
    if service == "ec2":
        message = "The request must contain the parameter AWSAccessKeyId"
        return "400 Bad Request", error_body(service, "MissingParameter", message)
    return "403 Forbidden", error_body(service, "MissingAuthenticationToken", "Request is missing Authentication Token")
