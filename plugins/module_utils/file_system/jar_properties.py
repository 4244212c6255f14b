# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the names of Hadoop's properties in jars.

A name is a string constant of a class, or an entry of a file such as hdfs-default.xml. The compiler joins constant
parts, as in `PREFIX + "size"`, so only a name that is composed at run time is in no jar.
"""

from __future__ import annotations

import re
import zipfile
import zlib
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from difflib import get_close_matches
from pathlib import Path

PROPERTY_NAME = r"[A-Za-z][A-Za-z0-9_-]*(?:\.[A-Za-z0-9_-]+)+"
# A string in the constant pool is the tag 1, its length in two bytes, and its characters
_CONSTANT = re.compile(rb"\x01\x00(?=(.)(%s))" % PROPERTY_NAME.encode(), re.DOTALL)
_DEFAULT = re.compile(rb"<!--.*?-->|<name>\s*(%s)\s*</name>" % PROPERTY_NAME.encode(), re.DOTALL)


def nearest_names(wanted: Collection[str], jars: Iterable[Path]) -> list[str]:
    """Return the wanted names that the jars have, and the most similar name for each of the others."""
    missing, known = set(wanted), set()
    for name in (name for jar in jars for name in names_in(jar)) if missing else ():
        known.add(name)
        missing.discard(name)
        if not missing:
            break
    return sorted({*wanted} - missing | {near for name in missing for near in get_close_matches(name, known, n=1)})


def names_in(jar: Path) -> Iterator[str]:
    """Yield each string of a jar that has the form of a property's name. An unreadable jar has none."""
    with suppress(OSError, zipfile.BadZipFile, zlib.error), zipfile.ZipFile(jar) as archive:
        for member in archive.infolist():
            if member.filename.endswith(".class"):
                found = _CONSTANT.findall(archive.read(member))
                # The start of a longer string is a message, or the prefix of names
                yield from (name.decode() for length, name in found if len(name) == length[0])
            elif member.filename.endswith("-default.xml"):
                yield from (name.decode() for name in _DEFAULT.findall(archive.read(member)) if name)
