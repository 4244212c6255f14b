# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""zoo.cfg as text and as settings, and the digest of the super user's password.

ZooKeeper rewrites zoo.cfg itself when its membership changes: it keeps the settings, drops their order and
points `dynamicConfigFile` to the new list of members. Files are therefore compared as settings.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Mapping
from typing import Any

from ..common.java_value import as_text
from ..common.redaction import is_distinctive

DYNAMIC_FILE_KEY = "dynamicConfigFile"
SUPER_DIGEST_KEY = "DigestAuthenticationProvider.superDigest"
SUPER_USER = "super"


def parse(text: str) -> dict[str, str]:
    """The settings of a zoo.cfg by name."""
    lines = (line.strip() for line in text.splitlines())
    pairs = (line.partition("=") for line in lines if "=" in line and not line.startswith("#"))
    return {name.strip(): value.strip() for name, _equals, value in pairs}


def render(settings: Mapping[str, str]) -> str:
    """The text of a zoo.cfg, settings in the order of their names."""
    return "".join(f"{name}={settings[name]}\n" for name in sorted(settings))


def written(given: Mapping[str, Any]) -> dict[str, str]:
    """Settings with their values as ZooKeeper writes them."""
    return {name: as_text(value) for name, value in given.items()}


def super_digest(password: str) -> str:
    """The value of the super digest setting for a password."""
    digest = hashlib.sha1(f"{SUPER_USER}:{password}".encode()).digest()  # noqa: S324 - the scheme is ZooKeeper's
    return f"{SUPER_USER}:{base64.b64encode(digest).decode('ascii')}"


def is_secret(name: str) -> bool:
    """Whether a setting is the super user's digest, or a password such as `ssl.keyStore.password`."""
    return name == SUPER_DIGEST_KEY or name.lower().endswith("password")


def secrets_of(given: Mapping[str, Any]) -> set[str]:
    """The values that no result may show."""
    return {value for name, value in written(given).items() if is_secret(name) and value}


def masked(settings: Mapping[str, str]) -> dict[str, str]:
    """The settings with their secrets hidden, for a diff."""
    return {name: "(hidden)" if is_secret(name) else value for name, value in settings.items()}


def differences(running: Mapping[str, str], wanted: Mapping[str, str]) -> list[str]:
    """One message for each setting that differs; the member list is ignored."""
    found: list[str] = []
    for name in sorted({*running, *wanted} - {DYNAMIC_FILE_KEY}):
        before, now = running.get(name), wanted.get(name)
        # Only short words and numbers are shown, because any other value may come from Ansible Vault
        if before != now and (is_secret(name) or any(map(is_distinctive, (before or "", now or "")))):
            found.append(f"{name} changed")
        elif before != now:
            found.append(f"{name}: {before or 'unset'} -> {now or 'unset'}")
    return found
