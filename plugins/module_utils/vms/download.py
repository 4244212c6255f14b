# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Requests a URL through the host's proxy. No message has a part of the URL, since all of it may be from Vault."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Callable, Iterable, Mapping
from http import HTTPStatus
from http.client import HTTPException, InvalidURL
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any, TypeVar
from urllib.error import HTTPError
from urllib.parse import urlsplit
from urllib.request import proxy_bypass

from ansible.module_utils.urls import ConnectionError as UrlError
from ansible.module_utils.urls import open_url

from .proxy import routes_to

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

T = TypeVar("T")
_SILENT_SECONDS = 10


class _DownloadError(Exception):
    """Why each route has failed. `is_missing` tells whether a server responded that it has no such file."""

    def __init__(self, reasons: Iterable[str], is_missing: bool) -> None:
        super().__init__("; ".join(dict.fromkeys(reasons)))
        self.is_missing = is_missing


def download(module: AnsibleModule) -> dict[str, Any]:
    """The result of the module _download."""
    url, setting, dest = (module.params[name] for name in ("url", "setting", "dest"))
    try:
        routes = routes_to(url, lambda command: module.run_command(command)[1])
    except ValueError:
        module.fail_json(msg=f"{setting} has a malformed URL, expected a valid one: percent-encode special characters")
    try:
        return {"changed": _install(module, routes)} if dest else {"content": _fetch(url, routes, _text)}
    except _DownloadError as error:
        if dest or not error.is_missing:
            module.fail_json(
                msg=f"the download from {setting} failed ({error}), expected a file that this host can reach: correct "
                f"{setting}, or set the host's proxy as http_proxy and https_proxy in /etc/environment, or as "
                "Acquire::http::Proxy in /etc/apt/apt.conf.d"
            )
        return {"content": ""}


def _install(module: AnsibleModule, routes: Iterable[Mapping[str, str]]) -> bool:
    """Write `dest` once it is verified, and return whether it changed. Check mode only starts the download."""
    url, setting, dest = (module.params[name] for name in ("url", "setting", "dest"))
    algorithm, _colon, wanted = (module.params["checksum"] or "sha256:").lower().partition(":")
    if suffix := module.params["checksum_suffix"]:
        wanted = (_fetch(url + suffix, routes, _text).split() or ["empty"])[0]
    before = after = module.digest_from_file(dest, algorithm)
    if before != wanted:
        if module.check_mode:
            return _fetch(url, routes, lambda _response: True)
        temporary = Path(module.tmpdir) / "download"
        _fetch(url, routes, lambda response: _save(response, temporary))
        after = module.digest_from_file(str(temporary), algorithm)
        if wanted not in ("", after):
            module.fail_json(
                msg=f"the download from {setting} has {algorithm}:{after}, expected the checksum that is given for "
                f"it: correct {setting} or that checksum"
            )
        module.atomic_move(str(temporary), dest)
    attributes = module.load_file_common_arguments(module.params, path=dest)
    return bool(module.set_fs_attributes_if_different(attributes, before != after))


def _text(response: IO[bytes]) -> str:
    return response.read().decode(errors="replace")


def _save(response: IO[bytes], path: Path) -> None:
    with path.open("wb") as stream:
        shutil.copyfileobj(response, stream)
    if missing := getattr(response, "length", 0):
        raise ConnectionError(f"the connection closed {missing} bytes before the end")


def _fetch(url: str, routes: Iterable[Mapping[str, str]], read: Callable[[IO[bytes]], T]) -> T:
    """Read the response of the first route that works. A route is a set of proxy variables.

    Raises:
        _DownloadError: none works.
    """
    parts, reasons, is_missing = urlsplit(url), [], False
    for route in routes:
        os.environ.update(route)  # open_url has no parameter for a proxy
        try:
            with open_url(url, timeout=_SILENT_SECONDS) as response:
                return read(response)
        except (OSError, HTTPException, UrlError, ValueError) as error:
            is_missing |= isinstance(error, HTTPError) and error.code == HTTPStatus.NOT_FOUND
            proxy = route.get(f"{parts.scheme}_proxy", "").rpartition("@")[2]
            is_direct = not proxy or proxy_bypass(parts.netloc.rpartition("@")[2])
            reasons.append(f"{'without a proxy' if is_direct else f'through the proxy {proxy}'}: {_reason(error)}")
    raise _DownloadError(reasons, is_missing)


def _reason(error: Exception) -> str:
    if isinstance(error, HTTPError):
        return f"HTTP status {error.code}"
    if isinstance(error, InvalidURL | ValueError):
        return "malformed URL; percent-encode its special characters"
    # Python quotes the name of a server whose certificate does not match
    return re.sub(r"'[^' ]+'", "the server", str(getattr(error, "reason", error)))
