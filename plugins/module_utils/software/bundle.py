# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A software bundle: a directory or URL with conventionally named archives and the checksum file that lists them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from difflib import get_close_matches
from http import HTTPStatus
from http.client import HTTPException
from pathlib import Path
from urllib.parse import urlsplit

from ansible.module_utils.urls import ConnectionError as UrlError
from ansible.module_utils.urls import open_url

from ..common import checksums as digests
from ..common.advice import file_advice

CHECKSUMS = "SHA256SUMS"
SYSTEMS = ("lambdafs", "hopsfs")
_ARCHIVES = ("hadoop", "jdk", "ndb_client", "benchmark")
PARTS = (*_ARCHIVES, "basic_test")
_MAX_BYTES = 1 << 20
_UNANSWERED = "check the network, the proxy, and the server that lambdafs_software names"
_TIMEOUT = 30
# The output of sha256sum and shasum, and that of `sha256sum --tag` and BSD's sha256
_LINES = (
    re.compile(r"(?P<digest>[0-9a-fA-F]{64})[ \t]+\*?(?P<name>.+)"),
    re.compile(r"SHA256 ?\((?P<name>.+)\) ?= ?(?P<digest>[0-9a-fA-F]{64})"),
)


class BundleError(ValueError):
    """The bundle cannot be used. The message says what was found, what was expected and what to do."""


def file_names(part: str, system: str) -> list[str]:
    """The names that a part may have in a bundle: the file system's own first, then the one that both share."""
    if part == "basic_test":
        return ["BasicTest.jar"] if system == "lambdafs" else []
    stem = part.replace("_", "-")
    return [f"{stem}-{system}.tar.gz", *([] if part == "hadoop" else [f"{stem}.tar.gz"])]


NAMES = sorted({name for part in PARTS for system in SYSTEMS for name in file_names(part, system)})


def is_url(source: str) -> bool:
    """Whether VMs download a source, which otherwise is a path on the control node."""
    return source.startswith(("http://", "https://"))


def sha256_of(path: Path) -> str:
    """The checksum of a file, as `sha256:` and its digits."""
    return f"sha256:{digests.sha256_of(path)}"


def parse_checksums(content: bytes, origin: str) -> dict[str, str]:
    """The checksum of each file that a checksum file lists, by name.

    Raises:
        BundleError: a line is no checksum, or a name has two.
    """
    text = content.decode("utf-8-sig", errors="replace")
    found: dict[str, str] = {}
    for number, line in enumerate(map(str.strip, text.splitlines()), start=1):
        if not line or line.startswith("#"):
            continue
        match = next(filter(None, (form.fullmatch(line) for form in _LINES)), None)
        if match is None:
            raise BundleError(
                f"line {number} of {origin} is {line[:40]!r}, expected a SHA-256 checksum and a file name, in UTF-8: "
                f"run `sha256sum *.tar.gz *.jar > {CHECKSUMS}` in the bundle's directory"
            )
        name, checksum = re.sub(r"^\.[/\\]", "", match["name"]), f"sha256:{match['digest'].lower()}"
        if found.setdefault(name, checksum) != checksum:
            raise BundleError(f"{origin} lists two checksums for {name}, expected one: remove the outdated line")
    return found


def format_checksums(checksums: Mapping[str, str]) -> str:
    """The text of a checksum file, which `sha256sum --check` accepts."""
    return "".join(f"{checksums[name].partition(':')[2]}  {name}\n" for name in sorted(checksums))


def read_bundle(location: str) -> dict[str, dict[str, str]]:
    """The `source` and `checksum` of each archive of a bundle, by file name.

    Args:
        location: the bundle's directory or URL, or that of its checksum file.

    Raises:
        BundleError: the checksum file cannot be read, or lists no Hadoop archive or a misnamed one.
    """
    base = base_location(location.strip())
    origin = f"{base}/{CHECKSUMS}"
    checksums = parse_checksums(_read(origin), origin)
    absent = {name.lower(): name for name in NAMES if name not in checksums}
    for name in sorted(set(checksums) - set(NAMES)):
        for meant in get_close_matches(name.lower(), absent, n=1, cutoff=0.92):
            raise BundleError(f"{origin} lists {name}, expected {absent[meant]}: rename the file and its entry")
    hadoop = [file_names("hadoop", system)[0] for system in SYSTEMS]
    if not set(hadoop) & set(checksums):
        raise BundleError(f"{origin} lists no Hadoop archive, expected {' or '.join(hadoop)}: add it to the bundle")
    return {name: {"source": f"{base}/{name}", "checksum": checksums[name]} for name in NAMES if name in checksums}


def download_problem(url: str) -> str | None:
    """Why a download does not start, or None."""
    try:
        open_url(url, timeout=_TIMEOUT).close()
    except (OSError, HTTPException, UrlError) as error:
        return str(error)
    return None


def base_location(location: str) -> str:
    """The bundle's directory or URL, to which file names are appended."""
    base = re.sub(rf"(/{CHECKSUMS}|/+)$", "", location)
    if "://" not in base:
        return str(Path(base).expanduser().absolute())
    parts = urlsplit(base)
    # Not quoted in the message: these parts hold credentials
    if "@" in parts.netloc or parts.query or parts.fragment:
        raise BundleError(
            "lambdafs_software is a URL with credentials, a query or a fragment, expected a plain URL to which file "
            "names can be appended: download the bundle and specify its directory"
        )
    if not is_url(base):
        raise BundleError(
            f"lambdafs_software is {base}, expected a directory or an http:// or https:// URL: "
            "download the bundle and specify its directory"
        )
    return base


def _read(origin: str) -> bytes:
    try:
        with open_url(origin, timeout=_TIMEOUT) if is_url(origin) else Path(origin).open("rb") as stream:
            content: bytes = stream.read(_MAX_BYTES + 1)
    except (OSError, HTTPException, UrlError) as error:
        is_refused = getattr(error, "code", HTTPStatus.BAD_GATEWAY) < HTTPStatus.INTERNAL_SERVER_ERROR
        advice = "correct lambdafs_software" if is_refused or not is_url(origin) else _UNANSWERED
        raise BundleError(
            f"{origin} cannot be read ({getattr(error, 'strerror', None) or error}), expected the checksum file of a "
            f"software bundle: {file_advice(error, advice)}"
        ) from error
    if len(content) > _MAX_BYTES:
        raise BundleError(f"{origin} is larger than 1 MiB, expected a checksum file: correct lambdafs_software")
    return content
