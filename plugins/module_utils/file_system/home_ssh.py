# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The deployment's entries in the login user's `.ssh`. Everything else there stays, byte for byte."""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from ..vms.edits import Edit, content_of, rewritten

_BLOCK = re.compile(rb"^# BEGIN lambdafs\.cluster\n.*?^# END lambdafs\.cluster\n", re.MULTILINE | re.DOTALL)
_ADDED = re.compile(rb"[\w@.-]+ (\S+) lambdafs \S+\s*")
_KEY, _KNOWN_HOSTS = "id_lambdafs", "known_hosts_lambdafs"


def authorization_edits(home: Path, authorize: str, revoke: Sequence[str]) -> Iterator[Edit]:
    """Add a line to authorized_keys, unless it is empty, and remove the lines that were added for the revoked keys."""
    path = home / ".ssh/authorized_keys"
    before = content_of(path)
    wanted = f"{authorize}\n".encode() if authorize else b""
    kept = [line for line in before.splitlines(keepends=True) if not was_added_for(line, revoke)]
    after = b"".join(kept)
    if wanted not in kept:
        # An unterminated last line stays the last
        after = after + wanted if after.endswith(b"\n") else wanted + after
    yield from rewritten(path, before, after)


def was_added_for(line: bytes, keys: Sequence[str]) -> bool:
    """Whether a line of authorized_keys is the one that a deployment adds for one of these public keys."""
    return bool((added := _ADDED.fullmatch(line)) and added[1] in map(_body, keys))


def login_edits(home: Path, keys: Sequence[str]) -> Iterator[Edit]:
    """Remove the block in `config` and the files that it names, unless the private key matches none of `keys`."""
    directory = home / ".ssh"
    private = content_of(directory / _KEY)
    if not keys or (private and not any(is_pair(private, key) for key in keys)):
        return
    config = content_of(directory / "config")
    # The private key may be the user's original, so it is deleted only if it has no .pub and came with the block or
    # the known_hosts file. Those two are removed last, so that a rerun still recognizes the copy
    has_login = _BLOCK.search(config) or (directory / _KNOWN_HOSTS).exists()
    copies = (f"{_KEY}.earlier", _KEY) if has_login and not (directory / f"{_KEY}.pub").exists() else ()
    yield from (Edit(directory / name) for name in (*copies, _KNOWN_HOSTS) if (directory / name).exists())
    yield from rewritten(directory / "config", config, _BLOCK.sub(b"", config))


def is_pair(private: bytes, public: str) -> bool:
    """Whether a private key file belongs to a public key. Every format has the end of the public key in clear."""
    armored = b"".join(line for line in private.splitlines() if not line.startswith(b"-----"))
    try:
        return base64.b64decode(_body(public))[-32:] in base64.b64decode(armored)
    except (binascii.Error, IndexError):
        return False


def _body(key: str) -> bytes:
    return key.split()[1].encode()
