# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the fingerprints and the expiry of OpenPGP keys (RFC 9580), since preflight cannot count on GnuPG.

It verifies no signature. GnuPG checks a key again before it is installed.
"""

from __future__ import annotations

import base64
import hashlib
import re
import time
from collections.abc import Iterator
from dataclasses import dataclass

_BLOCK = re.compile(r"^-----BEGIN PGP PUBLIC KEY BLOCK-----\s(.*?)^(?:=|-----END)", re.MULTILINE | re.DOTALL)
_SIGNATURE, _PUBLIC_KEY = 2, 6
_CREATED, _KEY_LIFETIME, _ISSUER, _ISSUER_FINGERPRINT = 2, 9, 16, 33
_SELF_SIGNATURES, _REVOCATION = (0x10, 0x11, 0x12, 0x13, 0x1F), 0x20
_VERSION = 4


@dataclass
class _Key:
    fingerprint: bytes
    created: int
    signed: int = 0
    lifetime: int = 0
    is_revoked: bool = False

    def note(self, signature: bytes) -> None:
        """Apply a signature that the key made itself. The latest self-signature decides when the key expires."""
        end = 6 + _number(signature[4:6])
        hashed, unhashed = dict(_subpackets(signature[6:end])), signature[end + 2 :][: _number(signature[end:][:2])]
        both = dict(_subpackets(unhashed)) | hashed
        if both.get(_ISSUER, both.get(_ISSUER_FINGERPRINT, b""))[-8:] != self.fingerprint[-8:]:
            return
        self.is_revoked |= signature[1] == _REVOCATION
        if signature[1] in _SELF_SIGNATURES and (signed := _number(hashed.get(_CREATED, b""))) >= self.signed:
            self.signed, self.lifetime = signed, _number(hashed.get(_KEY_LIFETIME, b""))

    def validity(self, now: float) -> str:
        """Return the key's validity as GnuPG abbreviates it: r for revoked, e for expired, otherwise -."""
        return "r" if self.is_revoked else "e" if self.lifetime and self.created + self.lifetime <= now else "-"


def gpg_key_listing(armored: str) -> str:
    """The validity and fingerprint of each primary key in GnuPG's colon format; empty for any other text."""
    keys: list[_Key] = []
    try:
        for block in _BLOCK.findall(armored):
            data = base64.b64decode("".join(line for line in block.splitlines() if ":" not in line))
            for tag, body in _packets(data):
                if tag == _PUBLIC_KEY and body[0] == _VERSION:
                    digest = hashlib.sha1(b"\x99" + len(body).to_bytes(2, "big") + body, usedforsecurity=False)
                    keys.append(_Key(digest.digest(), _number(body[1:5])))
                elif tag == _SIGNATURE and body[0] == _VERSION and keys:
                    keys[-1].note(body)
    except (ValueError, IndexError):
        return ""
    return "".join(f"pub:{key.validity(time.time())}:\nfpr:::::::::{key.fingerprint.hex().upper()}:\n" for key in keys)


def _number(data: bytes) -> int:
    return int.from_bytes(data, "big")


def _split(data: bytes) -> tuple[bytes, bytes]:
    """The content that follows a length of one, two or five bytes, and the rest."""
    if data[0] < 192:
        start, length = 1, data[0]
    elif data[0] < 255:
        start, length = 2, (data[0] - 192) * 256 + data[1] + 192
    else:
        start, length = 5, _number(data[1:5])
    return data[start : start + length], data[start + length :]


def _packets(data: bytes) -> Iterator[tuple[int, bytes]]:
    while data:
        if data[0] & 0x40:
            tag, (body, data) = data[0] & 0x3F, _split(data[1:])
        else:  # the legacy format
            start = 1 + (1 << (data[0] & 3))
            end = start + _number(data[1:start])
            tag, body, data = data[0] >> 2 & 0xF, data[start:end], data[end:]
        yield tag, body


def _subpackets(data: bytes) -> Iterator[tuple[int, bytes]]:
    while data:
        content, data = _split(data)
        yield content[0] & 0x7F, content[1:]
