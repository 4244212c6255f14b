# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads SSH key files and validates a key pair."""

from __future__ import annotations

import base64
import binascii
import re
import shlex
import stat
import struct
import subprocess
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from ..common.advice import file_advice

with suppress(ImportError):  # ansible-core requires it, but its sanity test imports this file without it
    from cryptography.exceptions import UnsupportedAlgorithm
    from cryptography.hazmat.primitives import serialization

PRIVATE_KEY = re.compile(
    r"-----BEGIN ([A-Z]+ )?PRIVATE KEY-----(?P<body>.*?)-----END ([A-Z]+ )?PRIVATE KEY-----", re.DOTALL
)
_BYTE_ORDER_MARKS = ("\ufeff", "\ufffd\ufffd")  # those of UTF-8 and UTF-16, decoded as UTF-8
OPENSSH_HEADER = "-----BEGIN OPENSSH PRIVATE KEY-----"
OPENSSH_MAGIC = b"openssh-key-v1\0"
EC2_KEY_TYPES = ("ssh-ed25519", "ssh-rsa")

# Type and base64 body, as the first two words of a public key file
PublicKey = tuple[str, str]


@dataclass(frozen=True)
class KeyFile:
    """The content and permission bits of a file, or why it cannot be read.

    A public key that is given as a string has no path. ``refusal`` is ssh's error for a private key that it cannot
    load, and ``encrypted`` whether it needs a passphrase. ``advice`` is set if the path is not the cause of ``error``.
    """

    path: str
    text: str = ""
    mode: int = 0
    error: str = ""
    refusal: str = ""
    encrypted: bool = False
    advice: str = ""


def read_key_file(path: str) -> KeyFile:
    """Read a file; a failure is returned in ``error``. ``~`` is expanded."""
    if not path:
        return KeyFile("", error="no path is given")
    file = Path(path).expanduser()
    try:
        content = file.read_bytes()
        mode = stat.S_IMODE(file.stat().st_mode)
    except OSError as error:
        return KeyFile(str(file), error=error.strerror or str(error), advice=file_advice(error, ""))
    # Keep line endings and any byte-order mark, because ssh rejects Windows line endings and all such marks
    return KeyFile(str(file), content.decode("utf-8", errors="replace"), mode)


def read_private_key(path: str) -> KeyFile:
    """Read a private key file, and check that ssh-keygen loads it. A key with a passphrase counts as loaded."""
    found = read_key_file(path)
    if found.error or found.mode & (stat.S_IRWXG | stat.S_IRWXO) or not PRIVATE_KEY.search(found.text):
        return found
    try:
        tried = subprocess.run(  # pylint: disable=ansible-bad-function
            ["ssh-keygen", "-y", "-P", "", "-f", found.path],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            errors="replace",
            check=False,
        )
    except OSError as error:
        return replace(found, refusal=f"ssh-keygen cannot be run: {error.strerror}")
    if tried.returncode == 0:
        return found
    output = " ".join(tried.stderr.removeprefix(f'Load key "{found.path}": ').split())
    if "incorrect passphrase" in output:
        return replace(found, encrypted=True)
    return replace(found, refusal=output or f"exit code {tried.returncode}")


def key_pair_problems(private: KeyFile, public: KeyFile) -> list[str]:
    """Validate the files of ``lambdafs_ssh_private_key_file`` and ``..._public_key_file``.

    A private key without a path is in ssh-agent and is not checked. A public key without a path was given as a string.
    """
    problems = _private_problems(private) if private.path else []
    # If both files are missing, the message about the private key explains how to create both
    if not (private.path and private.error and public.error and public.path == f"{private.path}.pub"):
        problems += _public_problems(public, private)
    if not problems and private.path:
        derived = public_key_of(private.text)
        if derived is not None and derived != parse_public_key(public.text):
            problems.append(
                f"{_public_name(public)} does not match the private key {private.path}; expected a key pair; "
                f"{_public_advice(public, private)}"
            )
    return problems


def parse_public_key(text: str) -> PublicKey | None:
    """Parse the content of a public key file; None if it is invalid."""
    words = text.split(None, 2)
    if len(words) < 2:
        return None
    try:
        blob = base64.b64decode(words[1], validate=True)
    except binascii.Error:
        return None
    return (words[0], words[1]) if blob[4:].startswith(words[0].encode()) else None


def public_key_of(private_text: str) -> PublicKey | None:
    """Derive the public key from a private key.

    The OpenSSH format contains it unencrypted. Other formats need a key without a passphrase;
    otherwise the result is None.
    """
    if OPENSSH_HEADER in private_text:
        return _openssh_public_key(private_text)
    try:
        key = serialization.load_pem_private_key(private_text.encode(), password=None).public_key()
        line = key.public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH)
    except (TypeError, ValueError, UnsupportedAlgorithm):
        return None
    return parse_public_key(line.decode())


def _private_problems(private: KeyFile) -> list[str]:
    name = f"lambdafs_ssh_private_key_file {private.path}"
    if private.error:
        advice = private.advice or "correct the path, or create a key pair with ssh-keygen -t ed25519"
        return [f"{name} cannot be read ({private.error}); expected the private SSH key for the VMs; {advice}"]
    problems = []
    if private.mode & (stat.S_IRWXG | stat.S_IRWXO):
        problems.append(
            f"{name} has mode {private.mode:04o}, so other users can access it and ssh rejects it; expected 0600; run "
            f"chmod 600 {shlex.quote(private.path)}"
        )
    if private.text.startswith(_BYTE_ORDER_MARKS):
        problems.append(f"{name} begins with a byte-order mark; expected plain text; save it without one")
    elif not PRIVATE_KEY.search(private.text):
        problems.append(
            f"{name} contains no private key in OpenSSH or PEM format; expected one; {_key_advice(private)}"
        )
    elif private.refusal:
        problems.append(f"{name} cannot be loaded by ssh ({private.refusal}); {_repair(private)}")
    return problems


def _key_advice(private: KeyFile) -> str:
    if private.text.startswith("PuTTY-User-Key-File"):
        path = shlex.quote(private.path)
        return f"it is a PuTTY key: run puttygen {path} -O private-openssh -o NEW_FILE, and use that file"
    return "correct the path"


def _repair(private: KeyFile) -> str:
    """Advice for a key file that ssh cannot load, usually because of how it was saved or copied."""
    path = shlex.quote(private.path)
    if "\r" in private.text:
        return f"it has Windows line endings; expected Unix line endings; run sed -i 's/\\r$//' {path}"
    if not private.text.endswith("\n"):
        return f"it does not end with a newline; expected one; run echo >> {path}"
    return "expected a complete private key; copy it again, unchanged"


def _public_name(public: KeyFile) -> str:
    return f"lambdafs_ssh_public_key_file {public.path}" if public.path else "lambdafs_ssh_public_key"


def _public_advice(public: KeyFile, private: KeyFile) -> str:
    if not private.path:
        return "correct it"
    command = f"run ssh-keygen -y -f {shlex.quote(private.path)}"
    return f"{command} > {shlex.quote(public.path)}" if public.path else f"{command}, and set it to the output"


def _public_problems(public: KeyFile, private: KeyFile) -> list[str]:
    name, advice = _public_name(public), public.advice or _public_advice(public, private)
    if public.error and not private.path:
        return [
            "lambdafs_ssh_private_key_file is empty, so the key comes from ssh-agent, and "
            f"lambdafs_ssh_public_key_file {public.path} cannot be read ({public.error}); expected the public key; "
            "set lambdafs_ssh_public_key to the key's line in the output of ssh-add -L"
        ]
    if public.error:
        return [f"{name} cannot be read ({public.error}); expected the public key of the key pair; {advice}"]
    if public.text.startswith(_BYTE_ORDER_MARKS):
        return [f"{name} begins with a byte-order mark; expected plain text; save it without one, or {advice}"]
    key = parse_public_key(public.text)
    if key is None:
        return [f"{name} contains no public key in OpenSSH format; expected one; {advice}"]
    if key[0] not in EC2_KEY_TYPES:
        return [f"{name} contains a key of type {key[0]}; EC2 expects {' or '.join(EC2_KEY_TYPES)}; create one"]
    return []


def _openssh_public_key(private_text: str) -> PublicKey | None:
    match = PRIVATE_KEY.search(private_text)
    try:
        raw = base64.b64decode(match["body"] if match else "")
        if not raw.startswith(OPENSSH_MAGIC):
            return None
        offset = len(OPENSSH_MAGIC)
        for _unused in ("cipher", "key derivation", "its options"):
            offset += 4 + struct.unpack_from(">I", raw, offset)[0]
        offset += 4  # the number of keys, always 1
        size = struct.unpack_from(">I", raw, offset)[0]
        blob = raw[offset + 4 : offset + 4 + size]
        type_size = struct.unpack_from(">I", blob)[0]
    except (binascii.Error, struct.error):
        return None
    return blob[4 : 4 + type_size].decode("ascii", "replace"), base64.b64encode(blob).decode()
