# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Loads an experiment's YAML so that the value of a property stays as it was typed.

YAML 1.1 reads 022 as 18, 1.10 as 1.1 and 1:30 as 90. The value of a property is therefore a number or a boolean only if
that is written with the same text, and otherwise a string. Elsewhere, "3" and 3 are the same number.
"""

from __future__ import annotations

import math
import re
from contextlib import suppress
from typing import Any

with suppress(ImportError):  # ansible-core requires it, but ansible-test imports module_utils without it
    import yaml

from ansible.module_utils.common.yaml import SafeLoader

from ..common.java_value import as_text
from .properties import is_property

# The keys from the top of the file to a value
Place = tuple[Any, ...]

_QUOTED_NUMBER = re.compile(r"\s*[0-9]{1,18}(\.[0-9]{1,18})?\s*")
_EXTRA = "workload_extra"


def load_as_typed(content: bytes) -> tuple[Any, list[str]]:
    """Return the document, and a message for each value of a property that may mean two things.

    Aliases are expanded, so the caller limits them first.
    """
    loader = SafeLoader(content)
    problems: list[str] = []

    def value_of(node: yaml.Node, place: Place) -> Any:
        if isinstance(node, yaml.MappingNode) and node.tag == loader.DEFAULT_MAPPING_TAG:
            loader.flatten_mapping(node)
            entries = ((loader.construct_object(key, deep=True), value) for key, value in node.value)
            return {key: value_of(value, (*place, key)) for key, value in entries}
        if isinstance(node, yaml.SequenceNode) and node.tag == loader.DEFAULT_SEQUENCE_TAG:
            return [value_of(entry, place) for entry in node.value]
        value = loader.construct_object(node, deep=True)
        if not (isinstance(node, yaml.ScalarNode) and _holds_property(place)):
            return value if place == ("name",) else _unquoted(value)
        if _is_ambiguous(node.value, value):
            problems.append(
                f"{'.'.join(map(str, place))} has {node.value}, which YAML reads as {as_text(value)} and Java does not,"
                f" expected {as_text(value)}, or '{node.value}' for that text: write one of them"
            )
        # Stored runs are labeled with the quoted numbers of workload_extra as strings
        return _property_value(node.value, value if _EXTRA in place else _unquoted(value))

    root = loader.get_single_node()
    return root and value_of(root, ()), problems


def _holds_property(place: Place) -> bool:
    is_axis = len(place) == 2 and place[0] == "axis" and is_property(place[1])
    return is_axis or place[-2:-1] == (_EXTRA,) or (place[:1], place[2:-1]) == (("variants",), ("properties",))


def _unquoted(value: Any) -> Any:
    if isinstance(value, str) and (match := _QUOTED_NUMBER.fullmatch(value)):
        return float(value) if match[1] else int(value)
    return value


def _is_ambiguous(text: str, value: Any) -> bool:
    """Whether the text is like `off` or `1_000`. Hadoop uses the default for such a boolean, without a message."""
    if isinstance(value, bool):
        return text.lower() != as_text(value)
    return isinstance(value, int | float) and "_" in text


def _property_value(text: str, value: Any) -> Any:
    """The value if it is written with this text, and else the text. Null and infinity stay, to be rejected."""
    if value is None or (isinstance(value, float) and not math.isfinite(value)):
        return value
    return value if isinstance(value, int | float) and as_text(value) == text else text
