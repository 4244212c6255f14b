"""Invoking a NameNode over OpenWhisk's web path."""

from __future__ import annotations

import json
import ssl
import urllib.error
import urllib.request
from collections.abc import Mapping
from time import sleep
from typing import Any

from lab.hadoop.configuration import Configuration
from lab.hadoop.errors import CONNECT, REMOTE, HadoopError

_SHOWN = 300
# λFS's default is the published key of whisk.system
_DEFAULT_KEY = "default:key"
_FIRST_PAUSE = 0.2
# OpenWhisk returns 400 if the container failed, and the others if it is overloaded or unavailable
_RETRYABLE_STATUSES = (400, 429, 502, 503, 504)


class Web:
    """The web path of a deployment's actions."""

    def __init__(self, configuration: Configuration) -> None:
        self._endpoint = configuration.text("serverless.endpoint")
        key = configuration.properties.get("serverless.openwhisk.auth", _DEFAULT_KEY)
        self._headers = {"Content-Type": "application/json", "Authorization": f"Basic {key}"}
        self._seconds = configuration.number("serverless.http.timeout", 20)
        self._retries = configuration.number("serverless.http.maxretries", 3)
        # As λFS does: any certificate is accepted, and no proxy is used
        context = ssl.create_default_context()
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        self._opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
        )

    def invoke(self, deployment: int, value: Mapping[str, Any]) -> dict[str, Any]:
        """The NameNode's response.

        Raises:
            HadoopError: there is no such action, no response, or a response that is not from a NameNode.
        """
        url = f"{self._endpoint}{deployment}?blocking=true"
        pause = _FIRST_PAUSE
        for left in reversed(range(self._retries + 1)):
            try:
                return self._post(url, value)
            except urllib.error.HTTPError as error:
                with error:
                    shown = error.read(_SHOWN).decode("utf-8", "replace")
                failure = HadoopError(REMOTE, f"POST {url}: HTTP {error.code}, {shown}; expected a NameNode's answer")
                if error.code not in _RETRYABLE_STATUSES or not left:
                    raise failure from error
            except OSError as error:
                if not left:
                    raise HadoopError(CONNECT, f"POST {url}: {error}; expected OpenWhisk to answer there") from error
            sleep(pause)
            pause *= 2
        raise AssertionError("the last attempt returns or raises")

    def _post(self, url: str, value: Mapping[str, Any]) -> dict[str, Any]:
        request = urllib.request.Request(  # noqa: S310
            url, json.dumps({"value": value}).encode(), self._headers, method="POST"
        )
        with self._opener.open(request, timeout=self._seconds) as response:
            text = response.read()
        try:
            answer = json.loads(text)
            answer["EXCEPTIONS"], answer["RESULT"]
        except (ValueError, KeyError, TypeError) as error:
            shown = text[:_SHOWN].decode("utf-8", "replace")
            raise HadoopError(
                REMOTE, f"POST {url}: answer {shown!r}, expected a NameNode's with RESULT and EXCEPTIONS"
            ) from error
        return dict(answer)
