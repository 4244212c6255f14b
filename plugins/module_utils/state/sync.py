# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plans the two-way sync of a deployment's state files between a directory and a shared store."""

from __future__ import annotations

import base64
import hashlib
import zlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

IDENTITY_FILE = "deployment.json"
"""Name of the file that records which deployment the directory belongs to."""
# Files that each control node regenerates from AWS, its local results, and where it keeps its backups
DERIVED = (
    "backup_location",
    "benchmarks",
    IDENTITY_FILE,
    "eks_token",
    "experiments",
    "known_hosts",
    "kubeconfig",
    "lock",
    "monitoring",
    "offers.json",
    "openwhisk/chart",
    "prices.json",
    "ssh_config",
    "status.json",
    "support",
)
SYNCED = ".synced.json"
"""Name of the file that holds the digests from the last sync."""
_PACKED = "zlib:"
LONGEST = 8192
"""Maximum length of a Parameter Store value, in characters."""


class TooLong(Exception):
    """A file that is too large for a parameter. The message names it."""


@dataclass
class Plan:
    """Names of the files to fetch, to send, and that changed on both sides."""

    fetch: list[str] = field(default_factory=list)
    send: list[str] = field(default_factory=list)
    torn: list[str] = field(default_factory=list)


def is_shared(name: str) -> bool:
    """Whether a file of the state directory belongs to the deployment, not to one control node."""
    return not any(f"{name}/".startswith((f"{local}/", f"{local}.")) for local in (SYNCED, *DERIVED))


def digest(content: bytes) -> str:
    """The SHA-256 digest of a file's content."""
    return hashlib.sha256(content).hexdigest()


def plan(folder: Mapping[str, bytes], store: Mapping[str, bytes], agreed: Mapping[str, str]) -> Plan:
    """Compare files by name. If the two sides differ, the side that changed since the last sync wins.

    Args:
        folder: content of the control node's files.
        store: content of the store's files.
        agreed: digests from the last sync.
    """
    found = Plan()
    for name in sorted(folder.keys() | store.keys()):
        if name not in store:
            found.send.append(name)
        elif name not in folder:
            found.fetch.append(name)
        elif folder[name] != store[name]:
            last = agreed.get(name)
            if last == digest(store[name]):
                found.send.append(name)
            elif last == digest(folder[name]):
                found.fetch.append(name)
            else:
                found.torn.append(name)
    return found


def encode(name: str, content: bytes) -> str:
    """The parameter value for a file: its text if that is short and plain, otherwise compressed.

    Raises:
        TooLong: the file is too large for a parameter.
    """
    try:
        text = content.decode("ascii")
    except UnicodeDecodeError:
        text = ""
    # Parameter Store rejects empty values and interprets text in double braces
    if text.strip() and len(text) <= LONGEST // 2 and "{{" not in text and not text.startswith(_PACKED):
        return text
    packed = _PACKED + base64.b64encode(zlib.compress(content, 9)).decode("ascii")
    if len(packed) > LONGEST:
        raise TooLong(
            f"{name} has {len(content)} bytes, {len(packed)} characters when compressed and encoded; expected at most "
            f"{LONGEST}, the limit of Parameter Store: move it out of the state directory"
        )
    return packed


def decode(value: str) -> bytes:
    """Decode a parameter value to the file's content."""
    if value.startswith(_PACKED):
        return zlib.decompress(base64.b64decode(value.removeprefix(_PACKED)))
    return value.encode("utf-8")


def shared_state(paths: Iterable[str]) -> list[str]:
    """Those of the paths that control nodes share."""
    return [path for path in paths if is_shared(path)]
