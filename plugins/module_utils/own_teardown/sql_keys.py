# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells the keys and certificates that an SQL node has generated from those that the user has put in their place."""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Iterator
from pathlib import Path

from .host import text_of

# Each private key, its certificate, and what MySQL writes into that certificate's names
_CERTIFIED = (
    ("ca-key.pem", "ca.pem", rb"Auto_Generated_CA_Certificate.*Auto_Generated_CA_Certificate"),
    ("server-key.pem", "server-cert.pem", rb"Auto_Generated_Server_Certificate"),
    ("client-key.pem", "client-cert.pem", rb"Auto_Generated_Client_Certificate"),
)
# The start of the first large integer of an RSA key in DER
_MODULUS = re.compile(rb"\x02\x82..\x00(.{128})", re.DOTALL)
_INITIALIZATION_SECONDS = 60


def generated_keys(directory: Path) -> Iterator[str]:
    """Yield the names of the generated keys and certificates, each private key before the file that identifies it."""
    for key, certificate, subject in _CERTIFIED:
        if re.search(subject, _decoded(directory / certificate), re.DOTALL):
            yield from _pair(directory, key, certificate)
    # The RSA pair for password exchange has no certificate. It counts as generated if it is as old as auto.cnf
    files = [directory / "public_key.pem", directory / "auto.cnf"]
    times = [file.stat().st_mtime for file in files if file.is_file()]
    if len(times) == len(files) and max(times) - min(times) < _INITIALIZATION_SECONDS:
        yield from _pair(directory, "private_key.pem", "public_key.pem")


def _pair(directory: Path, private: str, public: str) -> list[str]:
    modulus = _MODULUS.search(_decoded(directory / private))
    return [private, public] if modulus and modulus[1] in _decoded(directory / public) else [public]


def _decoded(file: Path) -> bytes:
    """The content of a PEM file with one block; otherwise empty."""
    text = text_of(file).removesuffix("\0")  # MySQL ends each file with that byte
    found = re.fullmatch(r"-----BEGIN [A-Z ]+-----([A-Za-z0-9+/=\s]+)-----END [A-Z ]+-----\s*", text, re.ASCII)
    try:
        return base64.b64decode(found[1]) if found else b""
    except binascii.Error:
        return b""
