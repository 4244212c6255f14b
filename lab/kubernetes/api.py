"""The lab's own client of one cluster's API."""

from __future__ import annotations

import json
import threading
from typing import Any

import requests

from lab.kubernetes.pki import Files

TIMEOUT_SECONDS = 10.0
MERGE = "application/merge-patch+json"

Object = dict[str, Any]
"""A Kubernetes object, or another JSON document of the API."""


class ApiError(Exception):
    """A response other than success.

    Attributes:
        code: HTTP status code; 0 where nothing responded.
    """

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code


class Api:
    """Requests as the cluster's administrator.

    Args:
        endpoint: URL of the API server.
        files: the cluster's certificates.
    """

    def __init__(self, endpoint: str, files: Files) -> None:
        self._endpoint = endpoint
        self._files = files
        self._local = threading.local()

    def _session(self) -> requests.Session:
        """The calling thread's own session: one connection each."""
        if not hasattr(self._local, "session"):
            session = requests.Session()
            session.trust_env = False
            session.verify = str(self._files.ca)
            session.cert = (str(self._files.admin), str(self._files.admin_key))
            self._local.session = session
        found: requests.Session = self._local.session
        return found

    def request(self, method: str, path: str, body: Object | None = None, kind: str = "application/json") -> Object:
        """One request; a response of 4xx or 5xx, or none, is an ApiError."""
        try:
            response = self._session().request(
                method,
                f"{self._endpoint}{path}",
                data=None if body is None else json.dumps(body),
                headers={"Content-Type": kind, "Accept": "application/json"},
                timeout=TIMEOUT_SECONDS,
            )
        except requests.RequestException as error:
            raise ApiError(0, str(error)) from error
        if response.status_code >= 400:
            raise ApiError(response.status_code, f"{method} {path}: {_message(response)}")
        found: Object = response.json()
        return found

    def list_all(self, path: str) -> list[Object]:
        """The objects of a collection."""
        items: list[Object] = self.request("GET", path).get("items") or []
        return items

    def get(self, path: str) -> Object | None:
        """One object, or None where there is none."""
        try:
            return self.request("GET", path)
        except ApiError as error:
            if error.code == 404:
                return None
            raise

    def create(self, collection: str, body: Object) -> bool:
        """Create an object; False where it is there already."""
        try:
            self.request("POST", collection, body)
        except ApiError as error:
            if error.code == 409:
                return False
            raise
        return True

    def patch(self, path: str, body: Object, kind: str = MERGE) -> bool:
        """Change an object; False where it is gone or has changed meanwhile."""
        try:
            self.request("PATCH", path, body, kind)
        except ApiError as error:
            if error.code in (404, 409):
                return False
            raise
        return True

    def delete(self, path: str, grace_seconds: int | None = None) -> bool:
        """Delete an object; False where it is gone already."""
        query = "" if grace_seconds is None else f"?gracePeriodSeconds={grace_seconds}"
        try:
            self.request("DELETE", f"{path}{query}")
        except ApiError as error:
            if error.code in (404, 409):
                return False
            raise
        return True

    def revision(self) -> str:
        """The number of the latest change in the cluster, or an empty string where nothing responds."""
        try:
            return str(self.request("GET", "/api/v1/namespaces?limit=1")["metadata"]["resourceVersion"])
        except ApiError:
            return ""

    def is_healthy(self) -> bool:
        """Whether the API server is ready to serve."""
        try:
            return self._session().get(f"{self._endpoint}/readyz", timeout=TIMEOUT_SECONDS).status_code == 200
        except requests.RequestException:
            return False

    def is_populated(self) -> bool:
        """Whether the controllers have started: the default namespace has its service account."""
        try:
            return self.get("/api/v1/namespaces/default/serviceaccounts/default") is not None
        except ApiError:
            return False


def path_of(collection: str, namespace: str = "", name: str = "") -> str:
    """The path of a collection or an object.

    Args:
        collection: group, version and resource: `api/v1/pods` or `apis/apps/v1/deployments`.
    """
    group, _, resource = collection.rpartition("/")
    inside = f"namespaces/{namespace}/" if namespace else ""
    end = f"/{name}" if name else ""
    return f"/{group}/{inside}{resource}{end}"


def _message(response: requests.Response) -> str:
    try:
        return str(response.json().get("message") or response.text)
    except ValueError:
        return response.text
