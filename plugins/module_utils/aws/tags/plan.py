# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which tags of a resource come from `lambdafs_tags`. Nothing here talks to AWS.

The security group's tags `UserTags:0`, `UserTags:1` and so on list the names that the setting has had. Only a tag with
such a name is ever removed. They are emptied instead of deleted, which earlier operator policies do not allow.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from urllib.parse import quote, unquote

from ...settings.rules import RESERVED_TAGS

_PREFIX = "UserTags:"
_LONGEST_VALUE = 256


def user_tags(tags: Mapping[str, str]) -> dict[str, str]:
    """The deployment's tags without those that the collection sets."""
    return {name: value for name, value in tags.items() if name not in RESERVED_TAGS}


def recorded_names(group_tags: Mapping[str, str]) -> list[str]:
    """Return the tag names that the security group has recorded."""
    parts = _parts(group_tags)
    text = "".join(parts[number] for number in sorted(parts))
    return sorted({unquote(name) for name in text.split(",") if name}.difference(RESERVED_TAGS))


def kept_tags(group_tags: Mapping[str, str]) -> dict[str, str]:
    """Return the tags that `lambdafs_tags` added earlier. They apply while that setting is not set."""
    return {name: group_tags[name] for name in recorded_names(group_tags) if name in group_tags}


def removed_tags(group_tags: Mapping[str, str], tags: Mapping[str, str]) -> list[str]:
    """The recorded names that the deployment's tags no longer have."""
    return [name for name in recorded_names(group_tags) if name not in tags]


def record_changes(group_tags: Mapping[str, str], names: Iterable[str]) -> dict[str, str]:
    """The tags to write so that the record has exactly these names."""
    text = ",".join(quote(name, safe=":/") for name in sorted(set(names)))
    parts = dict.fromkeys(_parts(group_tags), "")
    parts |= enumerate(text[start : start + _LONGEST_VALUE] for start in range(0, len(text), _LONGEST_VALUE))
    wanted = {f"{_PREFIX}{number}": part for number, part in parts.items()}
    return {name: value for name, value in wanted.items() if group_tags.get(name) != value}


def tag_record_additions(group_tags: Mapping[str, str], tags: Mapping[str, str]) -> dict[str, str]:
    """The tags to write before any resource gets the deployment's tags."""
    return record_changes(group_tags, [*recorded_names(group_tags), *user_tags(tags)])


def updated(found: Mapping[str, str], tags: Mapping[str, str], removed: Collection[str]) -> dict[str, str]:
    """Return the tags that a resource should have, including any that were added outside the collection."""
    return {**{name: value for name, value in found.items() if name not in removed}, **tags}


def _parts(group_tags: Mapping[str, str]) -> dict[int, str]:
    numbered = {name.removeprefix(_PREFIX): value for name, value in group_tags.items() if name.startswith(_PREFIX)}
    return {int(number): value for number, value in numbered.items() if number.isdecimal()}
