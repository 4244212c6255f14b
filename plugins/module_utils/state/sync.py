# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What a deployment has to remember, as files by name: what goes which way between a folder and a shared store."""

from __future__ import annotations

import base64
import hashlib
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field

# Made anew from AWS by each control node, or results that are its own
DERIVED = (
    "benchmarks",
    "eks_token",
    "experiments",
    "known_hosts",
    "kubeconfig",
    "lock",
    "monitoring",
    "offers.json",
    "prices.json",
    "status.json",
)
SYNCED = ".synced.json"
"""Name of the file that holds the digests of the last time that folder and store agreed."""
_PACKED = "zlib:"
LONGEST = 8192
"""Characters of the longest value that Parameter Store takes."""


class TooLong(Exception):
    """A file that no parameter can hold; the text names it."""


@dataclass
class Plan:
    """Names of the files that go to the folder, to the store, and of those that both have changed."""

    fetch: list[str] = field(default_factory=list)
    send: list[str] = field(default_factory=list)
    torn: list[str] = field(default_factory=list)


def is_shared(name: str) -> bool:
    """Whether a file of the state directory belongs to the deployment, not to one control node."""
    first = name.split("/", 1)[0]
    return first != SYNCED and not any(first == derived or first.startswith(f"{derived}.") for derived in DERIVED)


def digest(content: bytes) -> str:
    """What tells one content from another."""
    return hashlib.sha256(content).hexdigest()


def plan(folder: Mapping[str, bytes], store: Mapping[str, bytes], agreed: Mapping[str, str]) -> Plan:
    """Compare by name; where both have a file and differ, the side that changed since they agreed wins.

    Args:
        folder: content of the control node's files.
        store: content of the store's files.
        agreed: digests of the last time that both were the same.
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
    """The value of the parameter that holds a file: its text where that is short and plain.

    Raises:
        TooLong: no parameter can hold it.
    """
    try:
        text = content.decode("ascii")
    except UnicodeDecodeError:
        text = ""
    # Parameter Store takes no empty value, and reads what stands in double braces
    if text.strip() and len(text) <= LONGEST // 2 and "{{" not in text and not text.startswith(_PACKED):
        return text
    packed = _PACKED + base64.b64encode(zlib.compress(content, 9)).decode("ascii")
    if len(packed) > LONGEST:
        raise TooLong(
            f"{name} has {len(content)} bytes, {len(packed)} characters when packed; expected at most {LONGEST}, "
            "as many as Parameter Store takes: move it out of the state directory"
        )
    return packed


def decode(value: str) -> bytes:
    """The content of a file by the value of its parameter."""
    if value.startswith(_PACKED):
        return zlib.decompress(base64.b64decode(value.removeprefix(_PACKED)))
    return value.encode("utf-8")
