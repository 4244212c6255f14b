# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the secret parts of a setting, and replaces them with references to a credential."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

SECRET_VALUES = "awx_secret_values"  # noqa: S105 - a name
"""The extra variable with the secret parts of all settings, as JSON."""
_WORDS = r"pass(?:word|wd|phrase)|secret|token|credential|(?:api|access|private)[_.-]?key"
_KEY = re.compile(
    rf"{_WORDS}|^auth(?:orization)?$|(?:[._]|store|key)(?:pass|pwd)$|encryption[._-]key$|account\.key\b", re.IGNORECASE
)
# Such as secretName or token.max-lifetime
_ABOUT_A_SECRET = re.compile(r"(?:(?<!user)name|enabled?|lifetime|interval)$", re.IGNORECASE)
# An option such as -Dpassword=, a URL with a login or a signature, or a PEM key
_TEXT = re.compile(
    rf"(?:{_WORDS})[\w.-]*=|://[^/\s]*:[^/\s]*@|https?://(?:[^/\s]*@|\S*\?)|PRIVATE KEY-----", re.IGNORECASE
)
_REFERENCE = re.compile(rf"\{{\{{ *(?:\w+|\({SECRET_VALUES} [^{{}}]*) *\}}\}}")


@dataclass(frozen=True)
class Secret:
    """A value that only a credential may store."""

    value: Any = field(repr=False)


def revealed(value: Any) -> Any:
    """The value itself, whether it is secret or not."""
    return value.value if isinstance(value, Secret) else value


def has_secret_key(mapping: Mapping[Any, Any], key: object) -> bool:
    """Whether the name of an item says that it is secret. Kubernetes has the name next to a key `value`."""
    name = str(mapping.get("name", "") if key == "value" else key)
    return bool(_KEY.search(name)) and not _ABOUT_A_SECRET.search(name)


def is_secret(value: object, in_secret_place: bool) -> bool:
    """Whether a single value is secret. A template that only names another variable is not."""
    if value is None or value == "" or isinstance(value, bool) or _REFERENCE.fullmatch(str(value)):
        return False
    return in_secret_place or bool(_TEXT.search(str(value)))


def marked(value: Any, in_secret_place: bool = False) -> Any:
    """A copy in which each value that looks secret is a Secret."""
    if isinstance(value, Mapping):
        return {key: marked(item, in_secret_place or has_secret_key(value, key)) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [marked(item, in_secret_place) for item in value]
    return Secret(value) if not isinstance(value, Secret) and is_secret(value, in_secret_place) else value


def leaves(value: Any) -> Iterator[Any]:
    """The single values in nested dictionaries and lists."""
    if isinstance(value, (Mapping, list, tuple)):
        for item in value.values() if isinstance(value, Mapping) else value:
            yield from leaves(item)
    else:
        yield value


def has_secret(value: Any, in_secret_place: bool = False) -> bool:
    """Whether any part looks secret."""
    return any(isinstance(leaf, Secret) for leaf in leaves(marked(value, in_secret_place)))


def with_references(name: str, value: Any, parts: dict[str, list[Any]]) -> Any:
    """A setting for the inventory. Each Secret is added to `parts`, and replaced with a template that reads it."""
    if isinstance(value, Mapping):
        return {key: with_references(name, item, parts) for key, item in value.items()}
    if isinstance(value, list):
        return [with_references(name, item, parts) for item in value]
    if not isinstance(value, Secret):
        return value
    parts.setdefault(name, []).append(value.value)
    return f"{{{{ ({SECRET_VALUES} | from_json).{name}[{len(parts[name]) - 1}] }}}}"
