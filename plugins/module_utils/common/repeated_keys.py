# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds repeated keys in YAML and JSON, whose parsers silently keep the last value."""

from __future__ import annotations

from contextlib import suppress

with suppress(ImportError):  # ansible-core requires it, but ansible-test imports module_utils without it
    import yaml

from ansible.module_utils.common.yaml import SafeLoader

_MERGE = "tag:yaml.org,2002:merge"


def repeated_key_problems(text: str | bytes, origin: str) -> list[str]:
    """A message for each key that a mapping has more than once, in the order of the text.

    A key may override one that `<<` merges.

    Args:
        text: one YAML or JSON document. Syntax errors are left to the caller's parser.
        origin: what the messages call the text, such as its path.
    """
    try:
        pending = [yaml.compose(text, Loader=SafeLoader)]
    except yaml.YAMLError:
        return []
    visited: set[int] = set()  # aliases share a node
    repeated: list[tuple[list[int], str]] = []
    while pending:
        node = pending.pop()
        if not isinstance(node, yaml.CollectionNode) or id(node) in visited:
            continue
        visited.add(id(node))
        if isinstance(node, yaml.SequenceNode):
            pending += node.value
            continue
        lines: dict[str, list[int]] = {}
        for key, value in node.value:
            pending.append(value)
            if isinstance(key, yaml.ScalarNode) and key.tag != _MERGE:
                lines.setdefault(key.value, []).append(key.start_mark.line + 1)
        repeated += [(numbers, name) for name, numbers in lines.items() if len(numbers) > 1]
    return [
        f"{origin} repeats the key {name!r} in {_line_list(numbers)}, expected it once: merge the values, or remove one"
        for numbers, name in sorted(repeated)
    ]


def _line_list(numbers: list[int]) -> str:
    *others, last = map(str, sorted(set(numbers)))
    return f"lines {', '.join(others)} and {last}" if others else f"line {last}"
