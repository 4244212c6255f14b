"""Web actions: HTTP requests as parameters, and results as HTTP responses."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from typing import Any

from lab.openwhisk import actions
from lab.openwhisk.activations import APPLICATION_ERROR, SUCCESS
from lab.openwhisk.errors import ApiError, malformed, not_found
from lab.openwhisk.request import Request, Response

KEY = "X-Require-Whisk-Auth"
_EXTENSIONS = (".http", ".json")
_RESERVED = frozenset(f"__ow_{name}" for name in ("method", "headers", "path", "user", "query", "body"))


def split_name(name: str) -> tuple[str, str]:
    """The action's name, and the extension that selects the response format, by default `.http`."""
    for extension in _EXTENSIONS:
        if name.endswith(extension):
            return name.removesuffix(extension), extension
    return name, ".http"


def check_access(action: Mapping[str, Any], request: Request, authenticate: Callable[[Request], str]) -> None:
    """Raise 404 unless it is a web action, and 401 if a request other than OPTIONS lacks the action's secret.

    With the secret `true`, any key will do that `authenticate` accepts. Of several headers, the first counts.
    """
    annotations = actions.mapping(action["annotations"])
    if annotations.get("web-export") is not True:
        raise not_found()
    secret = None if request.method == "OPTIONS" else annotations.get("require-whisk-auth")
    if secret is True:
        authenticate(request)
    elif secret not in (None, False) and request.headers.get(KEY) != str(secret):
        raise ApiError(401, "Authentication is possible but has failed or not yet been provided.")


def preflight(action: Mapping[str, Any]) -> Response:
    """The platform's own response to an OPTIONS request, which invokes nothing."""
    if actions.mapping(action["annotations"]).get("web-custom-options") is True:
        raise ApiError(501, "The lab's OpenWhisk has no actions that answer OPTIONS requests themselves.")
    methods = "OPTIONS, GET, DELETE, POST, PUT, HEAD, PATCH"
    return Response(200, b"", {"Access-Control-Allow-Origin": "*", "Access-Control-Allow-Methods": methods})


def payload(request: Request) -> dict[str, Any]:
    """The query and the members of a JSON body. Raises 400 if they include a parameter that the platform sets."""
    given: dict[str, Any] = dict(request.query)
    raw = request.read()
    body: Any = {}
    if raw:
        if request.headers.get("Content-Type", "application/json").partition(";")[0].strip() == "application/json":
            try:
                body = json.loads(raw)
            except ValueError as error:
                raise malformed(f"invalid JSON: {error}") from error
        else:
            body = raw.decode("utf-8", "replace")
    if _RESERVED & {*given, *(body if isinstance(body, dict) else ())}:
        raise ApiError(400, "Request defines parameters that are not allowed (e.g., reserved properties).")
    return given | (body if isinstance(body, dict) else {"__ow_body": body})


def platform_parameters(request: Request, path: str) -> dict[str, Any]:
    """The parameters that the platform adds. Of headers with the same name, the action gets the last."""
    headers = {name.lower(): value for name, value in request.headers.items()}
    return {"__ow_method": request.method.lower(), "__ow_headers": headers, "__ow_path": path}


def response_of(activation: Mapping[str, Any] | None, extension: str) -> Response:
    """The response to a web request; `activation` is None if the action is still running."""
    if activation is None:
        raise ApiError(202, "Response not yet ready.")
    response = activation["response"]
    status, result = response["status"], response["result"]
    if status not in (SUCCESS, APPLICATION_ERROR):
        raise ApiError(400, "There was an error processing your request.")
    projected = result if status == SUCCESS else result["error"]
    if not isinstance(projected, Mapping):
        raise ApiError(400, "The result of the action is not valid for this media type.")
    if extension == ".json":
        return Response(200, projected)
    body = projected.get("body")
    code = projected.get("statusCode", 204 if body in (None, "") else 200)
    # λFS sends lowercase header names, and a header must not appear twice
    headers = {str(name).title(): str(value) for name, value in (projected.get("headers") or {}).items()}
    if isinstance(body, str):
        headers.setdefault("Content-Type", "text/html; charset=UTF-8")
        return Response(int(code), body.encode(), headers)
    return Response(int(code), b"" if body is None else body, headers)
