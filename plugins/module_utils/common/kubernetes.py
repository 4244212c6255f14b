# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Requests to the Kubernetes API about a Helm release, without the cost of API discovery."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from contextlib import closing
from datetime import datetime
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from typing import Any

Object = Mapping[str, Any]

ACTION_LABEL = "user-action-pod"
"""OpenWhisk's invoker sets it to true on the pod of each action."""
CONFIGURATION = "namenode-config"
"""Name of the volume with a NameNode's configuration, and the end of its Secret's name."""
ENVIRONMENT = "namenode-env"
"""The end of the name of the Secret with a NameNode's environment variables. It exists only if there are any."""
KEEPER = "namenode-logs"
"""Name of the container that keeps NameNodes' logs, and the end of its DaemonSet's name."""

_REQUEST_SECONDS = 30
_PROXY_SECONDS = 5
_NOT_FOUND = 404
_CONFLICT = 409
# OpenSSL's words
_STRICT_REASONS = (
    "Missing Authority Key Identifier",
    "Missing Subject Key Identifier",
    "CA cert does not include key usage extension",
    "Basic Constraints of CA cert not marked critical",
)
_APIS = {
    **dict.fromkeys(("daemonsets", "deployments", "replicasets", "statefulsets"), "/apis/apps/v1"),
    "jobs": "/apis/batch/v1",
}


class KubernetesError(Exception):
    """A request failed, or an object did not reach its state in time. The message is one line.

    `explanation` is the API server's own message, if it sent one.
    """

    def __init__(self, message: str, status: int = 0, explanation: str = "") -> None:
        super().__init__(message)
        self.status = status
        self.explanation = explanation


class Release:
    """The namespace of a release."""

    def __init__(self, kubeconfig: str, namespace: str, name: str) -> None:
        from kubernetes import config
        from kubernetes.dynamic import DynamicClient

        connect: Any = config.new_client_from_config
        client: Any = DynamicClient
        self._client = client(connect(kubeconfig, persist_config=False), discoverer=lambda *_: None)
        self.kubeconfig = kubeconfig
        self.namespace = namespace
        self.name = name

    @property
    def server(self) -> str:
        """The URL of the API server."""
        return str(self._client.configuration.host)

    def get(self, path: str) -> Object | None:
        """The object at a path of the API, or None. A relative path is a core object or workload of the namespace."""
        try:
            found: Object = self._request("GET", path)[0]
        except KubernetesError as error:
            if error.status != _NOT_FOUND:
                raise
            return None
        return found

    def select(self, path: str, selector: str) -> list[Object]:
        """The objects of a collection that match a label selector."""
        found: list[Object] = self._request("GET", path, label_selector=selector)[0]["items"]
        return found

    def create(self, path: str, item: Object, dry_run: bool = False) -> Object:
        """Add an object to a collection, and return it as it is stored."""
        found: Object = self._request("POST", path, body=item, query_params=[("dryRun", "All")] if dry_run else [])[0]
        return found

    def delete_pod(self, pod: Object) -> None:
        """`delete` for a pod."""
        self.delete("pods", pod)

    def delete(self, path: str, item: Object, **options: Any) -> None:
        """Delete an object of a collection if it still exists, without waiting. A successor with its name is kept.

        Args:
            options: further fields of Kubernetes' DeleteOptions.
        """
        body = {"preconditions": {"uid": item["metadata"]["uid"]}, **options}
        try:
            self._request("DELETE", f"{path}/{name_of(item)}", body=body)
        except KubernetesError as error:
            if error.status not in (_NOT_FOUND, _CONFLICT):
                raise

    def annotate(self, path: str, name: str, value: str) -> None:
        """Set an annotation of an object."""
        patch = {"metadata": {"annotations": {name: value}}}
        self._request("PATCH", path, body=patch, content_type="application/merge-patch+json")

    def proxy(self, pod: Object, path: str, body: Object | None = None, cookie: str = "") -> tuple[Any, str]:
        """Send a GET, or a POST with a body, to a pod's first port. Return the JSON response and its cookie."""
        found, headers = self._request(
            "GET" if body is None else "POST",
            f"pods/{name_of(pod)}:{_first_port(pod)}/proxy/{path}",
            body=body,
            header_params={"Cookie": cookie} if cookie else {},
            _request_timeout=_PROXY_SECONDS,
        )
        return found, (headers.get("Set-Cookie") or "").partition(";")[0]

    def forward(self, pod: Object, path: str, body: Object | None = None, cookie: str = "") -> tuple[Any, str]:
        """Like `proxy`, through port forwarding. That is slower, but no NetworkPolicy applies to it."""
        from kubernetes.client import ApiClient, ApiException, CoreV1Api
        from kubernetes.stream import portforward

        method, port = "GET" if body is None else "POST", _first_port(pod)
        request = f"{method} /{path} through a forwarded port of {name_of(pod)}"
        headers = {"Content-Type": "application/json", **({"Cookie": cookie} if cookie else {})}
        client: Any = ApiClient
        core: Any = CoreV1Api(client(self._client.configuration))
        try:
            tunnel = portforward(
                core.connect_get_namespaced_pod_portforward, name_of(pod), self.namespace, ports=str(port)
            )
            with closing(HTTPConnection("localhost", port)) as connection:
                connection.sock = tunnel.socket(port)
                connection.sock.settimeout(_REQUEST_SECONDS)
                connection.request(method, f"/{path}", None if body is None else json.dumps(body), headers)
                response = connection.getresponse()
                if response.status != HTTPStatus.OK:
                    raise KubernetesError(f"{request}: HTTP {response.status} {response.reason}", response.status)
                return json.load(response), response.getheader("Set-Cookie", "").partition(";")[0]
        except (ApiException, HTTPException, OSError, ValueError) as error:
            raise KubernetesError(f"{request}: {' '.join(str(error).split())}") from error

    def read(self, path: str, query: Mapping[str, Any] | None = None, last_bytes: int = 0) -> bytes:
        """The raw response to a GET. With `last_bytes`, only the end of a node's file is requested."""
        headers = {"Accept": "*/*", **({"Range": f"bytes=-{last_bytes}"} if last_bytes else {})}
        parameters = list((query or {}).items())
        return bytes(self._request("GET", path, bytes, query_params=parameters, header_params=headers)[0])

    def _request(
        self, method: str, path: str, parse: Callable[[bytes], Any] = json.loads, **options: Any
    ) -> tuple[Any, Mapping[str, str]]:
        from kubernetes.client import ApiException
        from urllib3.exceptions import HTTPError

        if not path.startswith("/"):
            path = f"{_APIS.get(path.partition('/')[0], '/api/v1')}/namespaces/{self.namespace}/{path}"
        options.setdefault("_request_timeout", _REQUEST_SECONDS)
        try:
            response = self._client.request(method, path, serialize=False, **options)
            return parse(response.data), response.headers
        except ApiException as error:
            message = f"{method} {path}: HTTP {error.status} {error.reason}"
            raise KubernetesError(message, error.status or 0, _explanation(error.body)) from error
        except (HTTPError, ValueError) as error:
            raise KubernetesError(f"{method} {path}: {_strict_rejection(error) or error}") from error


def _strict_rejection(error: Exception) -> str | None:
    """The message if the cluster's certificates fail only the strict verification that urllib3 has used since 2.4."""
    reason = next((reason for reason in _STRICT_REASONS if reason in str(error)), None)
    return reason and (
        f"Python rejects the cluster's certificates ({reason}), expected the extensions that RFC 5280 requires; "
        "regenerate the cluster's CA, or install libraries that accept it: pip install 'urllib3<2.4' 'kubernetes<37'"
    )


def name_of(item: Object) -> str:
    """The name of an object."""
    return str(item["metadata"]["name"])


def created(item: Object) -> float:
    """When an object was created, in whole seconds since 1970."""
    return seconds_of(item["metadata"]["creationTimestamp"])


def started(pod: Object) -> float | None:
    """When the pod's container last started, or None if it is not running or the pod is terminating."""
    statuses = pod.get("status", {}).get("containerStatuses") or [{}]
    running = statuses[0].get("state", {}).get("running")
    return seconds_of(running["startedAt"]) if running and not pod["metadata"].get("deletionTimestamp") else None


def is_ready(pod: Object) -> bool:
    """Whether a pod is ready and not terminating."""
    conditions = {entry["type"]: entry["status"] for entry in pod.get("status", {}).get("conditions") or []}
    return conditions.get("Ready") == "True" and started(pod) is not None


def is_node_ready(node: Object) -> bool:
    """Whether Kubernetes reports a node as ready."""
    conditions = node.get("status", {}).get("conditions", [])
    return any(one["type"] == "Ready" and one["status"] == "True" for one in conditions)


def _first_port(pod: Object) -> int:
    return int(pod["spec"]["containers"][0]["ports"][0]["containerPort"])


def _explanation(body: Any) -> str:
    try:
        return str(json.loads(body)["message"])
    except (KeyError, TypeError, ValueError):
        return ""


def seconds_of(timestamp: str) -> float:
    """A time of the API in seconds since 1970."""
    return datetime.fromisoformat(timestamp).timestamp()
