"""WSGI middleware that enforces IAM policies for the limited access key, and for the roles of state machines."""

from __future__ import annotations

import json
from collections.abc import Iterable
from io import BytesIO
from typing import Any
from xml.sax.saxutils import escape

from moto.core import DEFAULT_ACCOUNT_ID
from moto.iam.models import iam_backends

from lab.aws import faults
from lab.aws.api import LIMITED_KEY, ApiRequest, error_body, read_request
from lab.aws.moto_fixes.identities import OPERATOR, operator_arn
from lab.aws.policy import ROLE_BOUNDARY, Permission, Policy, allows
from lab.aws.required_permissions import parameters_of, required_permissions
from lab.aws.service_roles import boundaries, role_policies
from lab.aws.simulator import simulation

_BOUNDARY_PATH, _BOUNDARY = "/LambdaFS/", "lambda-fs-eks-cluster-boundary"
_XML = "text/xml"
_FORM_SERVICES = frozenset({"autoscaling", "ec2", "elasticloadbalancing", "iam", "sts"})


class PolicyEnforcer:
    """Passes on allowed requests, and denies the others.

    Args:
        app: moto's WSGI application.
        policy: what the operator with LIMITED_KEY may do, unless policies are attached to the IAM user `operator`.
    """

    def __init__(self, app: Any, policy: Policy) -> None:
        self._app = app
        self._policy = policy

    def __call__(self, environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
        authorization = environ.get("HTTP_AUTHORIZATION", "")
        body = environ["wsgi.input"].read(int(environ.get("CONTENT_LENGTH") or 0))
        environ["wsgi.input"] = BytesIO(body)
        headers = {
            "authorization": authorization,
            "content-type": environ.get("CONTENT_TYPE", ""),
            "x-amz-target": environ.get("HTTP_X_AMZ_TARGET", ""),
        }
        path, query = environ["PATH_INFO"], environ.get("QUERY_STRING", "")
        request = read_request(environ["REQUEST_METHOD"], path, headers, query, body)
        is_limited = f"Credential={LIMITED_KEY}/" in authorization
        policy = self._operator_policy() if is_limited else None
        if request.action == "SimulatePrincipalPolicy":
            parameters = parameters_of(query, body)
            simulated = next(iter(boundaries(str(parameters.get("PolicySourceArn")))), policy)
            status, answer = simulation(simulated, parameters, faults.listed(faults.CONDITIONAL_ACTIONS))
            return _respond(start_response, status, _XML, answer)
        if limits := role_policies(authorization) if policy is None else [policy]:
            required = required_permissions(request, parameters_of(query, b"" if request.service == "s3" else body))
            denied = next((one for one in required if not all(allows(limit, one) for limit in limits)), None)
            if denied is not None:
                return _respond(start_response, "403 Forbidden", *access_denied(request, denied))
        answered: Iterable[bytes] = self._app(environ, start_response)
        return answered

    def _operator_policy(self) -> Policy:
        """The attached policies; without any, the account is set up as for the shipped one, with its boundary."""
        iam = iam_backends[DEFAULT_ACCOUNT_ID]["aws"]
        attached = iam.users[OPERATOR].managed_policies.values() if OPERATOR in iam.users else []
        if attached:
            documents = [json.loads(one.document) for policy in attached for one in policy.versions if one.is_default]
            return {"Statement": [statement for document in documents for statement in document["Statement"]]}
        if f"arn:aws:iam::{DEFAULT_ACCOUNT_ID}:policy{_BOUNDARY_PATH}{_BOUNDARY}" not in iam.managed_policies:
            iam.create_policy("", _BOUNDARY_PATH, ROLE_BOUNDARY.read_text(encoding="utf-8"), _BOUNDARY, [])
        return self._policy


def access_denied(request: ApiRequest, permission: Permission) -> tuple[str, bytes]:
    """Content type and body of AWS's response to a request for which the caller lacks a permission."""
    message = (
        f"User: {operator_arn()} is not authorized to perform: {permission.action} on resource: {permission.resource} "
        f"because no identity-based policy allows the {permission.action} action"
    )
    if request.service == "ec2":
        message = f"You are not authorized to perform this operation. {message}."
        return _XML, error_body("ec2", "UnauthorizedOperation", message)
    if request.service == "s3":
        return _XML, f"<Error><Code>AccessDenied</Code><Message>{escape(message)}</Message></Error>".encode()
    if request.service in _FORM_SERVICES:
        return _XML, error_body(request.service, "AccessDenied", message)
    return "application/json", json.dumps({"__type": "AccessDeniedException", "message": message}).encode()


def _respond(start_response: Any, status: str, kind: str, body: bytes) -> list[bytes]:
    start_response(status, [("Content-Type", kind), ("Content-Length", str(len(body)))])
    return [body]
