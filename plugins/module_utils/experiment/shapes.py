# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the types in the JSON files of the results that users edit."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

# A type; a tuple of alternatives; a list with the shape of all items; or a dictionary with the shapes of the keys that
# are present, in which the key `str` stands for all others
Shape = Any

_NAMES = {
    str: "text in quotes",
    int: "a whole number",
    float: "a number",
    bool: "true or false",
    list: "a list",
    dict: "an object",
    type(None): "null",
}
_SHOWN_CHARACTERS = 60


def shape_problems(value: Any, shape: Shape, place: str = "") -> Iterator[str]:
    """Name each part of a value that has another type than in the shape."""
    alternatives = shape if isinstance(shape, tuple) else (shape,)
    fitting = next((one for one in alternatives if _fits(value, _type_of(one))), None)
    if fitting is None:
        expected = " or ".join(_NAMES[_type_of(one)] for one in alternatives)
        yield f"{place} is {json.dumps(value, ensure_ascii=False)[:_SHOWN_CHARACTERS]}, expected {expected}"
    elif isinstance(fitting, list):
        for index, item in enumerate(value):
            yield from shape_problems(item, fitting[0], f"{place}[{index}]")
    elif isinstance(fitting, Mapping):
        for key, item in value.items():
            if own := fitting.get(key, fitting.get(str)):
                yield from shape_problems(item, own, f"{place}.{key}" if place else key)


def _type_of(shape: Shape) -> type:
    return shape if isinstance(shape, type) else type(shape)


def _fits(value: Any, expected: type) -> bool:
    if isinstance(value, bool):  # which Python counts as a whole number
        return expected is bool
    return isinstance(value, int | float if expected is float else expected)
