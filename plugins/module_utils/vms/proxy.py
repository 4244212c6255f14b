# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The HTTP proxies of a host. They are read on the host, so their passwords reach no command line and no result."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from shutil import which
from urllib.parse import urlsplit

from .state import read_text

ENVIRONMENT_FILE = Path("/etc/environment")
_NAMES = ("http_proxy", "https_proxy", "no_proxy")
_ASSIGNMENT = re.compile(r"""^[ \t]*(?:export +)?(\w+)=["']?([^"'#\n]*)""", re.MULTILINE)
_APT_OPTION = re.compile(r'^Acquire::(https?::Proxy\S*) "(.+)";$', re.MULTILINE | re.IGNORECASE)


def without_secrets(text: str) -> str:
    """The text without the credentials and queries of its URLs."""
    return re.sub(r"(://[^\s?]*)\?\S*", r"\1", re.sub(r"://\S*@", "://", text))


def proxy_variables() -> dict[str, str]:
    """Those of this process, or else of /etc/environment, which Debian's sudo does not pass on."""
    return _variables(dict(_ASSIGNMENT.findall(read_text(ENVIRONMENT_FILE) or ""))) | _variables(os.environ)


def _variables(given: Mapping[str, str]) -> dict[str, str]:
    return {name: given[key].strip() for name in _NAMES for key in (name.upper(), name) if key in given}


def routes_to(url: str, run: Callable[[Sequence[str]], str]) -> list[dict[str, str]]:
    """The proxy variables to try for a URL: those that APT would use, the host's, and those of this process.

    APT's proxy is not the only one, because it may be a cache that serves nothing but packages.

    Args:
        url: the file to download.
        run: returns the standard output of a command.
    """
    parts, of_host = urlsplit(url), proxy_variables()
    dump = run(["apt-config", "dump"]) if which("apt-config") else ""
    options = {key.lower(): value for key, value in _APT_OPTION.findall(dump)}
    if any(key.endswith("detect") for key in options):
        output = run(["/usr/lib/apt/apt-helper", "auto-detect-proxy", f"{parts.scheme}://{parts.hostname}"])
        options[f"{parts.scheme}::proxy::{parts.hostname}"] = "".join(re.findall(r"Using proxy '(\S*)'", output))
    of_apt = {f"{one}_proxy": _apt_proxy(one, parts.hostname or "", options, of_host) for one in ("http", "https")}
    found = (dict.fromkeys(_NAMES, "") | one for one in (of_host | of_apt, of_host, _variables(os.environ)))
    distinct: dict[str, dict[str, str]] = {}
    for route in found:
        distinct.setdefault(route.get(f"{parts.scheme}_proxy", ""), route)
    return list(distinct.values())


def _apt_proxy(scheme: str, server: str, options: Mapping[str, str], variables: Mapping[str, str]) -> str:
    """By the precedence in apt-transport-http(1). HTTPS inherits the settings of HTTP."""
    candidates = [
        *(options.get(f"{one}::proxy{scope}") for scope in (f"::{server}", "") for one in (scheme, "http")),
        *(variables.get(f"{one}_proxy") for one in (scheme, "http")),
    ]
    proxy = next(filter(None, candidates), "")
    return "" if proxy == "DIRECT" else proxy
