"""The OpenWhisk under test, which is the fake unless environment variables name another one."""

from __future__ import annotations

import base64
import http.client
import json
import os
import secrets
import ssl
from dataclasses import dataclass, field
from email.message import Message
from functools import cached_property
from typing import Any, NamedTuple
from urllib.parse import quote, urlsplit

from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll

URL_VARIABLE = "LAMBDAFS_WHISK_URL"
KEY_VARIABLE = "LAMBDAFS_WHISK_AUTH"
CA_VARIABLE = "LAMBDAFS_WHISK_CA_FILE"
ACTIONS = "/api/v1/namespaces/_/actions"
PACKAGES = "/api/v1/namespaces/_/packages"
_PAGE = 200
_TIMEOUT = 120


class Secret(str):
    """A string that pytest does not print among the arguments in a traceback."""

    __slots__ = ()

    def __repr__(self) -> str:
        return "<secret>"


class Reply(NamedTuple):
    """A response; `body` is its JSON, or else its text."""

    status: int
    body: Any
    headers: Message


def connect(url: str, ca_file: str | None) -> http.client.HTTPConnection:
    """A connection to the server at `url`, which ignores proxy variables."""
    parts = urlsplit(url)
    if parts.scheme == "http":
        return http.client.HTTPConnection(parts.netloc, timeout=_TIMEOUT)
    context = ssl.create_default_context(cafile=ca_file)
    return http.client.HTTPSConnection(parts.netloc, timeout=_TIMEOUT, context=context)


@dataclass(frozen=True)
class Target:
    """One test's view of a namespace. The test owns the entities whose names start with `prefix`, and no others."""

    url: str
    key: Secret
    ca_file: str | None = None
    prefix: str = field(default_factory=lambda: f"lambdafs-test-{secrets.token_hex(6)}-")

    @property
    def options(self) -> dict[str, Any]:
        """The connection options of the modules."""
        return {"api_host": self.url, "auth": self.key, "ca_file": self.ca_file}

    @cached_property
    def namespace(self) -> str:
        """The namespace of the key."""
        return str(self._get("/api/v1/namespaces")[0])

    @cached_property
    def nodejs(self) -> str:
        """The default JavaScript kind."""
        return str(next(entry["kind"] for entry in self._get("/")["runtimes"]["nodejs"] if entry["default"]))

    def path(self, name: str) -> str:
        """The API path of an action of the test."""
        return f"{ACTIONS}/{self.prefix}{name}"

    def web_path(self, name: str) -> str:
        """The web path of an action of the test."""
        return f"/api/v1/web/{quote(self.namespace)}/default/{self.prefix}{name}"

    def request(self, method: str, path: str, body: Any = None, authorized: bool = True) -> Reply:
        """Send a request; `body` is a JSON value or bytes."""
        data = body if isinstance(body, bytes) or body is None else json.dumps(body).encode()
        headers = {"Content-Type": "application/json"}
        if authorized:
            headers["Authorization"] = Secret("Basic " + base64.b64encode(self.key.encode()).decode())
        connection = connect(self.url, self.ca_file)
        try:
            connection.request(method, path, data, headers)
            response = connection.getresponse()
            return Reply(response.status, _decode(response.read()), response.headers)
        except (OSError, http.client.HTTPException) as error:
            # The frames of the original exception have the encoded key among their arguments
            raise ConnectionError(f"{method} {self.url}{path}: {error!r}") from None
        finally:
            connection.close()

    def put(self, name: str, body: Any) -> dict[str, Any]:
        """Create or update an action, and wait until the eventually consistent listing shows it."""
        status, action, _ = self.request("PUT", f"{self.path(name)}?overwrite=true", body)
        assert status == 200, action
        listed = poll(lambda: self.versions().get(name), lambda version: version == action["version"], _TIMEOUT)
        assert listed == action["version"]
        return dict(action)

    def actions(self) -> dict[str, dict[str, Any]]:
        """The test's actions by `[package/]name`, without the prefix."""
        return self._owned(ACTIONS)

    def versions(self) -> dict[str, str]:
        """The version of each of those actions."""
        return {name: action["version"] for name, action in self.actions().items()}

    def has_invoker(self) -> bool:
        """Whether an invoker is healthy."""
        return "up" in self._get("/invokers").values()

    def is_leaked_in(self, text: str) -> bool:
        """Whether the text contains the secret part of the key."""
        return self.key.partition(":")[2] in text

    def clean_up(self) -> None:
        """Delete the test's actions and packages."""
        for collection in (ACTIONS, PACKAGES):
            for name in self._owned(collection):
                status = self.request("DELETE", f"{collection}/{self.prefix}{quote(name)}").status
                assert status in (200, 204, 404), f"{self.prefix}{name} was not deleted"

    def _get(self, path: str) -> Any:
        status, body, _ = self.request("GET", path)
        assert status == 200, body
        return body

    def _owned(self, collection: str) -> dict[str, dict[str, Any]]:
        items: list[dict[str, Any]] = []
        while len(items) % _PAGE == 0 and (page := self._get(f"{collection}?limit={_PAGE}&skip={len(items)}")):
            items += page
        named = {f"{item['namespace']}/{item['name']}".partition("/")[2]: item for item in items}
        return {name.removeprefix(self.prefix): item for name, item in named.items() if name.startswith(self.prefix)}


def from_environment() -> Target | None:
    """The OpenWhisk that the environment names, if any.

    The key is removed from the environment, so that no child process inherits it and no traceback shows it.

    Raises:
        ValueError: only one of URL and key is set, or the URL is not an HTTP or HTTPS URL.
    """
    url, key = os.environ.get(URL_VARIABLE, "").rstrip("/"), Secret(os.environ.pop(KEY_VARIABLE, ""))
    if not url and not key:
        return None
    if not key:
        raise ValueError(f"{KEY_VARIABLE} is empty, expected UUID:SECRET: set it, or unset {URL_VARIABLE}")
    parts = urlsplit(url)
    if parts.scheme not in ("http", "https") or not parts.hostname or parts.path or parts.username:
        raise ValueError(f"{URL_VARIABLE} is not http://HOST[:PORT] or https://HOST[:PORT]: correct it")
    return Target(url, key, os.environ.get(CA_VARIABLE) or None)


def _decode(body: bytes) -> Any:
    try:
        return json.loads(body)
    except ValueError:
        return body.decode()
