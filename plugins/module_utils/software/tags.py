# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The software that a deployment remembers in the tags of its security group. Makes no AWS calls.

Each file has a tag `Software:NAME` with its checksum and source. NAME is the file's name in the bundle, or the setting
that overrides the bundle. An empty tag counts as absent.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

Files = Mapping[str, Mapping[str, str]]
"""The `source` and `checksum` of each file, by name."""

UNRECORDED = "/source-not-recorded/"
"""Starts a source that could not be stored. Hosts that have the file keep it; others need the setting again."""
_PREFIX = "Software:"
_MAX_VALUE = 256
# No braces: AWX stores the inventory's variables, and then evaluates them as templates
_VALUE = re.compile(r"(?P<checksum>sha256:[0-9a-f]{64}) (?P<source>[^{}\x00-\x1f]+)")
_CREDENTIALS = re.compile(r"https?://([^/]*@|.*[?#])")


def software_tags(tags: Mapping[str, str]) -> dict[str, str]:
    """The tags that record software."""
    return {key: value for key, value in tags.items() if key.startswith(_PREFIX) and value}


def decode(tags: Mapping[str, str]) -> dict[str, dict[str, str]]:
    """The files in these tags.

    Raises:
        ValueError: a tag was edited into something else than a checksum and a source.
    """
    files = {}
    for key, value in software_tags(tags).items():
        match = _VALUE.fullmatch(value)
        if match is None:
            raise ValueError(
                f"The security group's tag {key} is {value!r}, expected sha256:, 64 digits, a space and a source: "
                "delete the tag, and run site.yml with the deployment's software settings"
            )
        files[key.removeprefix(_PREFIX)] = match.groupdict()
    return files


def changed_tags(files: Files, tags: Mapping[str, str]) -> dict[str, str]:
    """The tags to write so that they record these files. A file without a source is forgotten."""
    wanted = {_PREFIX + name: _encode(name, file) for name, file in files.items()}
    return {key: value for key, value in wanted.items() if tags.get(key, "") != value}


def checksums(files: Files) -> dict[str, str]:
    """The checksum of each file. Software that has only moved is the same software."""
    return {name: file["checksum"] for name, file in files.items()}


def _encode(name: str, file: Mapping[str, str]) -> str:
    if not file.get("source"):
        return ""
    value = f"{file['checksum']} {file['source']}"
    if len(value) <= _MAX_VALUE and _VALUE.fullmatch(value) and not _CREDENTIALS.match(file["source"]):
        return value
    # The role accepts only sources that are named like an archive
    value = f"{file['checksum']} {UNRECORDED}{name}{'.tar' if name.endswith('_archive') else ''}"
    return value if _VALUE.fullmatch(value) else ""
