"""Validated query parameters."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from lab.openwhisk.errors import malformed
from lab.openwhisk.limits import LIST_LENGTH

_DEFAULT_LENGTH = 30


def flag(query: Mapping[str, str], name: str, default: bool) -> bool:
    """A boolean; `1`, `yes` and `on` are true as well."""
    text = query.get(name)
    if text is None:
        return default
    if text.lower() in {"true", "1", "yes", "on", ""}:
        return True
    if text.lower() in {"false", "0", "no", "off"}:
        return False
    raise malformed(f"query parameter {name}={text!r}, expected true or false")


def integer(query: Mapping[str, str], name: str, default: int, minimum: int, maximum: int | None = None) -> int:
    """An integer within bounds."""
    text = query.get(name)
    if text is None:
        return default
    try:
        value = int(text)
    except ValueError as error:
        raise malformed(f"query parameter {name}={text!r}, expected an integer") from error
    if value < minimum or (maximum is not None and value > maximum):
        bound = f"{minimum} or more" if maximum is None else f"{minimum} to {maximum}"
        raise malformed(f"query parameter {name}={value}, expected {bound}")
    return value


@dataclass(frozen=True)
class Page:
    """The requested part of a listing, or only its length."""

    limit: int
    skip: int
    count: bool


def page(query: Mapping[str, str]) -> Page:
    """The requested page; a limit of 0 means the maximum."""
    limit = integer(query, "limit", _DEFAULT_LENGTH, 0, LIST_LENGTH)
    return Page(limit or LIST_LENGTH, integer(query, "skip", 0, 0), flag(query, "count", False))
