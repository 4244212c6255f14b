# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides, on the control node, which NameNode jar is registered and how it reaches the host that calls OpenWhisk."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ..common.checksums import sha256_of
from ..settings.paths import local_path
from ..software.bundle import is_url, read_bundle
from ..software.selection import JAR, NONE, remembered
from ..software.tags import UNRECORDED, decode
from .hadoop_classes import members_of

_COPIES = "/var/tmp/lambdafs"  # noqa: S108
# Marks a recorded path as one on the control node
_LOCAL = "file://"


def jar_source(settings: Mapping[str, Any], tags: Mapping[str, str]) -> dict[str, Any]:
    """Select the jar.

    Args:
        settings: `jar`, `checksum`, `main_class`, `software` (the value of lambdafs_software), `is_remote`
            (whether a host other than the control node calls OpenWhisk) and `deploys_bundle` (whether the run deploys
            the software that it names, unlike a restart or a benchmark, which keeps the remembered jar).
        tags: the tags of the security group.

    Returns:
        `path` on that host, empty for the jar of its Hadoop; `checksum`, empty if any is accepted; `url` to download
        or `upload` to copy, if any; `source` to remember; `is_remembered`; `is_discarded`, whether the remembered jar
        is to be forgotten; and `known_tags`, the tags unless this run deploys another bundle.

    Raises:
        ValueError: the file on the control node is not the expected jar, or the bundle or a tag cannot be read.
    """
    given, checksum = (settings["jar"] or "").strip(), settings["checksum"]
    software = (settings["software"] or "").strip()
    stored = _stored(software, tags)
    is_discarded = bool(stored and not given and software and settings["deploys_bundle"])
    is_remembered = bool(stored and not given and not is_discarded)
    source = "" if given == NONE else given
    if stored and is_remembered:
        source, checksum = stored["source"], checksum or stored["checksum"].partition(":")[2]
    elif source and settings["is_remote"] and not is_url(source) and (local := local_file(source)):
        source, checksum = f"{_LOCAL}{local}", _verified(local, checksum, settings["main_class"])
    elif not is_url(source) and (local := local_file(source)):
        source = str(local)
    is_copied = is_url(source) or source.startswith((_LOCAL, UNRECORDED))
    # A remembered file may have been rebuilt or deleted since. The copy on the host is used then
    upload = local_file(source) if source.startswith(_LOCAL) else None
    return {
        "path": f"{_COPIES}/{checksum[:12]}.jar" if is_copied else source,
        "checksum": checksum,
        "url": source if is_url(source) else "",
        "upload": str(upload) if upload and sha256_of(upload) == checksum else "",
        "source": source,
        "is_remembered": is_remembered,
        "is_discarded": is_discarded,
        "known_tags": tags if stored else {},
    }


def _stored(software: str, tags: Mapping[str, str]) -> Mapping[str, str] | None:
    if JAR not in decode(tags):
        return None
    if software == NONE:
        return remembered({}, tags).get(JAR)
    return remembered(read_bundle(software) if software else None, tags).get(JAR)


def local_file(source: str) -> Path | None:
    """The file on the control node that a given or recorded source names, if it exists."""
    try:
        path = Path(local_path(source.removeprefix(_LOCAL)))
        return path if path.is_file() else None
    except OSError:  # the path may be meant for the other host, and name a directory that is unreadable here
        return None


def _verified(jar: Path, checksum: str, main_class: str) -> str:
    if f"{main_class.partition('#')[0].replace('.', '/')}.class" not in members_of(jar):
        raise ValueError(f"{jar} on the control node has no {main_class}, expected the NameNode jar: correct {JAR}")
    found = sha256_of(jar)
    if checksum not in ("", found):
        raise ValueError(f"{jar} on the control node has SHA-256 {found}, expected {checksum}: correct {JAR}_checksum")
    return found
