# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Identifies the build of Hadoop on a VM by the content of its own jars."""

from __future__ import annotations

import hashlib
import re
import zipfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.checksums import sha256_of
from .hadoop_classes import members_of
from .hadoop_vm import has_hadoop, unlinked

CLIENT_CLASSES = ("org.apache.hadoop.hdfs.DFSClient", "org.apache.hadoop.hdfs.DistributedFileSystem")
_NAMENODE_JAR = "hadoop-hdfs"
_CODE = (".class", "-default.xml")
_DIRECTORIES = ("hdfs", "common", "hdfs/lib", "common/lib")


def own_jars(home: Path) -> list[Path]:
    """The jars that the file system's sources produce, which must precede a fat jar on the class path.

    Third-party libraries are excluded, since the benchmark utility needs its own versions and its own logger. So are
    the jars of tests, which contain configuration files.
    """
    return [
        jar
        for directory in _DIRECTORIES
        for jar in sorted((home / "share/hadoop" / directory).glob("*.jar"))
        if jar.name.startswith(("hadoop-", "hops-")) and not jar.stem.endswith(("-tests", "-sources")) and jar.is_file()
    ]


def describe_build(home: Path) -> dict[str, Any]:
    """The `class_path` of the own jars, one `checksum` of them all, and the jar of each of the client's `classes`."""
    jars = {jar: sha256_of(jar) for jar in own_jars(home)}
    classes = {}
    for name in CLIENT_CLASSES:
        member = f"{name.replace('.', '/')}.class"
        first = next((jar for jar in jars if member in members_of(jar)), None)
        classes[name] = {"jar": str(first.resolve()), "checksum": jars[first]} if first else {}
    return {
        "home": str(home),
        "class_path": [str(jar) for jar in jars],
        "checksum": hashlib.sha256(" ".join(jars.values()).encode()).hexdigest() if jars else "",
        "classes": classes,
    }


def library_checksums(home: Path) -> dict[str, str]:
    """A checksum of each own jar that the image of λFS's NameNodes also has, by its name without the version.

    It covers classes and default settings, but not the timestamps that every rebuild changes.
    """
    found = {}
    for jar in own_jars(home):
        name = _artifact(jar)
        if name != _NAMENODE_JAR and zipfile.is_zipfile(jar):
            with zipfile.ZipFile(jar) as archive:
                members = sorted((one.filename, one.CRC) for one in archive.infolist() if one.filename.endswith(_CODE))
            found[name] = hashlib.sha256(repr(members).encode()).hexdigest()
    return found


def shaded_libraries(home: Path) -> list[str]:
    """The own jars whose classes are all in the NameNode jar too, which precedes the image's jars."""
    classes = {_artifact(jar): {name for name in members_of(jar) if name.endswith(".class")} for jar in own_jars(home)}
    included = classes.pop(_NAMENODE_JAR, set())
    return sorted(name for name, own in classes.items() if own and own <= included)


def _artifact(jar: Path) -> str:
    return re.sub(r"-\d.*", "", jar.stem)


def compare_build(home: Path, homes: Sequence[Path], links: Mapping[str, str], keep: str) -> dict[str, Any]:
    """Compare the installation in use with the selected one; the arguments are the module's options."""
    selected = next(filter(has_hadoop, homes), homes[-1]) if homes else home
    unrecorded = selected != home and str(home) == keep
    outdated = [links[link] for link in unlinked(links)]
    if selected != home and not unrecorded and not outdated:
        outdated = [str(selected)]
    return {"unrecorded": unrecorded, "outdated": outdated}
