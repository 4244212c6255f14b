# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Adds the user's properties to a Hadoop configuration file so that they can be removed again.

Hadoop and Java use the last definition of a property. An override is therefore appended with a mark, and the earlier
definition stays. The file is its own record: one write replaces both, and no value is stored anywhere else.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from .hadoop_files import append_xml, logical_lines, parse, property_content, property_text

# An attribute, which Hadoop ignores. A comment could end up beside another property when the user edits the file
_MARK = 'override="lambdafs.cluster"'
_MARKED = re.compile(
    rf"(?:^[ \t]*)?<property\s+{_MARK}>\s*<name>[^<]*</name>\s*(?:<value>[^<]*</value>|<value\s*/>)\s*</property>"
    r"[ \t]*\r?\n?",
    re.MULTILINE,
)
# Precedes an override in a properties file. With the name, it cannot apply to the next line if the override is deleted
_COMMENT = "# override: lambdafs.cluster: "
_NOTICE = "lambdafs.cluster rewrites the properties that are marked as override"
_PROPERTY = re.compile(r"<property>.*?</property>", re.DOTALL)
_NAME = re.compile(r"<name>\s*([^<]*?)\s*</name>")
# Hadoop ignores what follows a final definition
_FINAL, _SUSPENDED = "<final>true</final>", '<final without-override="true">false</final>'


def with_overrides(text: str, file_format: str, overrides: Mapping[str, str]) -> str:
    """Return the text, which has no overrides and is a result of `edit`, with these."""
    if file_format == "xml":
        notice = "" if _NOTICE in text else f"    <!-- {_NOTICE} -->\n"
        lines = "".join(f"    <property {_MARK}>{property_content(*one)}</property>\n" for one in overrides.items())
        return append_xml(_PROPERTY.sub(lambda one: _overridable(one[0], overrides), text), notice + lines)
    notice = "" if _NOTICE in text else f"# {_NOTICE}\n"
    lines = "".join(_comment(name) + property_text(name, value, file_format) for name, value in overrides.items())
    return text + notice + lines


def without_overrides(text: str, file_format: str) -> str:
    """Return the text without the overrides that `with_overrides` has added."""
    if file_format == "xml":
        return _MARKED.sub("", text).replace(_SUSPENDED, _FINAL)
    kept, previous = [], ""
    for raw, name, _value in logical_lines(text):
        if not raw.startswith(_COMMENT) and (name is None or previous.rstrip() != _comment(name).rstrip()):
            kept.append(raw)
        previous = raw
    return "".join(kept)


def without_unmarked(text: str, file_format: str, properties: Mapping[str, str], overrides: Mapping[str, str]) -> str:
    """Return the text without the overrides that 0.10.0 and earlier appended unmarked.

    Their file has no notice and already has all `properties`, unlike that of an archive. An override is recognized by
    its value and its exact formatting.
    """
    found = parse(text, file_format)
    managed = {name: value for name, value in properties.items() if name not in overrides}
    if _NOTICE in text or not managed or not managed.items() <= found.items():
        return text
    for name, value in overrides.items():
        if name not in properties and found.get(name) == value:
            head, separator, tail = text.rpartition(f"\n{property_text(name, value, file_format)}")
            text = f"{head}\n{tail}" if separator else text
    return text


def _comment(name: str) -> str:
    return f"{_COMMENT}{name!a}\n"


def _overridable(element: str, overrides: Mapping[str, str]) -> str:
    name = _NAME.search(element)
    return element.replace(_FINAL, _SUSPENDED) if name and name[1] in overrides else element
