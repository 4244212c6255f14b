# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The public keys of `lambdafs_operator_keys`, in the setting, in EC2's user data and in authorized_keys.

A key is its type and its base64 body. On a VM it has the comment _MARK, and only a key with that comment is revoked.
"""

from __future__ import annotations

import base64
import re
from collections.abc import Sequence
from typing import Any

from ..settings.text import as_list
from .ssh_keys import parse_public_key

_SETTING = "lambdafs_operator_keys"
_MARK = "lambdafs-operator"
# The number of fields in the body of each type of key
_FIELDS = {
    "ssh-ed25519": 2,
    "ssh-rsa": 3,
    **{f"ecdsa-sha2-nistp{bits}": 3 for bits in (256, 384, 521)},
    "sk-ssh-ed25519@openssh.com": 3,
    "sk-ecdsa-sha2-nistp256@openssh.com": 4,
}
_MARKED = re.compile(rf"^(?:- )?(\S+ \S+) {_MARK}$", re.MULTILINE)
_MAX_USER_DATA = 16384


def _key_of(line: str) -> str:
    """The key in a line of a public key file, or an empty string if it has no complete one."""
    key = parse_public_key(line.encode("ascii", "replace").decode())
    if key is None:
        return ""
    blob, end, fields = base64.b64decode(key[1]), 0, 0
    while end < len(blob):  # each field begins with its length
        end += 4 + int.from_bytes(blob[end : end + 4], "big")
        fields += 1
    return " ".join(key) if end == len(blob) and fields == _FIELDS.get(key[0]) else ""


def _lines(value: Any) -> list[str]:
    """The setting is a list or a text. An entry may be a whole file, with several keys and comments."""
    if isinstance(value, str) and value.strip().lstrip("\ufeff").startswith("["):
        value = as_list(value)
    entries = [value] if isinstance(value, str) else value or []
    lines = (line.strip(" \t\ufeff") for entry in entries for line in str(entry).splitlines())
    return [line.removeprefix("- ").strip("\"' ") for line in lines if line and not line.startswith("#")]


def operator_keys(value: Any) -> list[str]:
    """The keys of the setting. Their order and comments do not count, so that operators may differ in those."""
    return sorted({key for key in map(_key_of, _lines(value)) if key})


def operator_key_problems(value: Any, public_key: str) -> list[str]:
    """Validate the setting against the public key of this run. No message quotes what may be a private key."""
    lines = _lines(value)
    if invalid := [number for number, line in enumerate(lines, 1) if not _key_of(line) or _has_second_key(line)]:
        return [
            f"line {invalid[0]} of {_SETTING} is not one complete public key; expected the content of a file such as "
            "id_ed25519.pub, which begins with the key's type; correct it"
        ]
    keys, own = operator_keys(value), _key_of(public_key)
    if keys and own and own not in keys:
        return [
            f"{_SETTING} lacks the SSH key of this run, which would be locked out; expected the keys of all operators; "
            f"add {own}"
        ]
    if len(operator_user_data(keys)) > _MAX_USER_DATA:
        return [
            f"{_SETTING} has {len(keys)} keys; expected no more than fit into {_MAX_USER_DATA} bytes of EC2's user "
            "data; remove some, or replace RSA keys with Ed25519 keys"
        ]
    return []


def _has_second_key(line: str) -> bool:
    words = line.split()
    return any(_key_of(f"{words[at - 1].rpartition(',')[2]} {words[at]}") for at in range(3, len(words)))


def operator_user_data(keys: Sequence[str]) -> str:
    """The configuration with which cloud-init authorizes the keys at a VM's first boot; empty if there are none."""
    lines = "".join(f"- {key} {_MARK}\n" for key in keys)
    return f"#cloud-config\nssh_authorized_keys:\n{lines}" if keys else ""


def marked_keys(text: str) -> list[str]:
    """The operators' keys in user data or in authorized_keys."""
    return sorted(set(_MARKED.findall(text.replace("\r", ""))))


def operator_key_changes(authorized_keys: str, keys: Sequence[str]) -> dict[str, list[str]]:
    """The lines to `add` to a VM's authorized_keys, and the keys to `revoke`."""
    marked = marked_keys(authorized_keys)
    return {
        "add": [f"{key} {_MARK}" for key in keys if key not in marked],
        "revoke": [key for key in marked if key not in keys],
    }
