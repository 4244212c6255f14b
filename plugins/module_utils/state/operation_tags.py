# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The operations that a deployment records as unfinished in the tags of its security group.

The tag `Unfinished:upgrade` lists the parts that are left, such as `ndb zookeeper`. A tag `Unfinished:upgrade:NAME`
holds a value that is needed to finish them. Tags are emptied, because the operator's policy cannot delete them.
Nothing here talks to AWS.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass

HIDDEN = "(hidden)"
"""Stands for a value that is secret, or too long for a tag."""
_LONGEST_VALUE = 256
_PREFIX = "Unfinished:"


@dataclass(frozen=True)
class Record:
    """The parts of an operation that are left, and the values that finishing them needs."""

    parts: frozenset[str]
    note: Mapping[str, str]


def read_record(tags: Mapping[str, str], operation: str) -> Record:
    """The record of an operation; it has no parts if the operation is finished."""
    key = _PREFIX + operation
    note = {name.removeprefix(f"{key}:"): value for name, value in tags.items() if name.startswith(f"{key}:") and value}
    return Record(frozenset(tags.get(key, "").split()), note)


def tags_to_start(
    tags: Mapping[str, str], operation: str, parts: Collection[str], note: Mapping[str, str]
) -> dict[str, str]:
    """The tags to write before these parts begin."""
    fitting = {name: value if len(value) <= _LONGEST_VALUE else HIDDEN for name, value in note.items()}
    return _changes(tags, operation, read_record(tags, operation).parts.union(parts), fitting)


def tags_to_finish(tags: Mapping[str, str], operation: str, parts: Collection[str]) -> dict[str, str]:
    """The tags to write after these parts are done. The note is removed with the last part."""
    record = read_record(tags, operation)
    left = record.parts.difference(parts)
    return _changes(tags, operation, left, {} if left else dict.fromkeys(record.note, ""))


def _changes(
    tags: Mapping[str, str], operation: str, parts: Collection[str], note: Mapping[str, str]
) -> dict[str, str]:
    key = _PREFIX + operation
    wanted = {key: " ".join(sorted(parts))} | {f"{key}:{name}": value for name, value in note.items()}
    return {name: value for name, value in wanted.items() if tags.get(name, "") != value}
