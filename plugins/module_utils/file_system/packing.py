# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Packs the software that a driver has into the archives of a bundle. The same files give the same bytes."""

from __future__ import annotations

import gzip
import io
import os
import re
import shutil
import tarfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from pathlib import Path

from ..common.redaction import Redactor, is_distinctive
from ..software.bundle import BundleError, file_names
from . import hadoop_files, native_libraries
from .hadoop_vm import has_hadoop
from .native_libraries import DEPENDENCIES, NDB_CLIENT

_FORMATS = {".xml": "xml", ".properties": "properties"}
# Logs, results, version control, and copies of the file with the database password
_HADOOP_EXCLUDED = ("logs", "etc/hadoop/ndb-config.properties?*", "etc/hadoop/.*")
_BENCHMARK_EXCLUDED = (".git", "output", "latencies", "random_workload_*data", "config.yaml", "workload.yaml")
# Some of Hadoop's tools reject files that are older than the ZIP format
_MTIME = 946_684_800


@dataclass(frozen=True)
class Driver:
    """Where a driver has its software."""

    system: str
    hadoop_home: Path
    java_home: Path
    benchmark_dir: Path
    basic_test_jar: Path
    library_path: Sequence[Path]


@dataclass(frozen=True)
class Content:
    """One file of a bundle: a copy of `source`, or with `top` an archive that has `source` under that name.

    The archive also has the `further` files, by their names in it.
    """

    source: Path
    top: str = ""
    excluded: Sequence[str] = ()
    further: Mapping[str, Path] = field(default_factory=dict)


def plan(driver: Driver) -> tuple[dict[str, Content], list[str]]:
    """The files of the bundle by name, and a warning for each optional part that the driver lacks.

    Raises:
        BundleError: the driver lacks Hadoop, Java, NDB's client library, or a library that they need.
    """
    if not has_hadoop(driver.hadoop_home):
        raise BundleError(
            f"found no bin/hdfs in {driver.hadoop_home}, expected Hadoop: export from a driver that runs upstream's "
            "AMI, or run site.yml first"
        )
    if not (driver.java_home / "bin/java").is_file():
        raise BundleError(f"found no bin/java in {driver.java_home}, expected Java 8: set driver_vm_jdk_home")
    parts = {
        "hadoop": Content(driver.hadoop_home, "hadoop", _HADOOP_EXCLUDED),
        "jdk": Content(driver.java_home, "jdk"),
    }
    client = _ndb_client(driver)
    if client.further or client.source.parent != driver.hadoop_home / "lib/native":
        parts["ndb_client"] = client
    warnings = []
    optional = {
        "benchmark": Content(driver.benchmark_dir, "benchmark", _BENCHMARK_EXCLUDED),
        "basic_test": Content(driver.basic_test_jar),
    }
    for part, content in optional.items():
        if names := file_names(part, driver.system):
            if content.source.exists():
                parts[part] = content
            else:
                warnings.append(f"{content.source} does not exist, so {names[0]} is not exported")
    return {file_names(part, driver.system)[0]: content for part, content in parts.items()}, warnings


def _ndb_client(driver: Driver) -> Content:
    """NDB's client library, with what it and the other native libraries link to."""
    of_image = native_libraries.added_directories(driver.hadoop_home, None)
    places = list(dict.fromkeys([*driver.library_path, driver.hadoop_home / "lib/native", *of_image]))
    library = native_libraries.find_client(places)
    if library is None:
        searched = dict.fromkeys([*map(str, places), *native_libraries.IMAGE_DIRS])
        raise BundleError(
            f"found no {NDB_CLIENT} in {', '.join(searched)}, expected NDB's client library: "
            "add its directory to driver_vm_library_path"
        )
    linked = native_libraries.inspect(driver.hadoop_home, driver.java_home, places)
    if problems := [one.problem for one in linked if one.problem and one.is_required]:
        raise BundleError(
            f"{'; '.join(problems)}; expected every library that it links to: add their directories to "
            "driver_vm_library_path"
        )
    further = {
        f"ndb-client/{DEPENDENCIES}/{name}/{name}": file for one in linked for name, file in one.dependencies.items()
    }
    return Content(library, f"ndb-client/lib/{NDB_CLIENT}", further=further)


def write(content: Content, target: Path, secrets: Sequence[str] = ()) -> None:
    """Write one file of the bundle. A property is emptied if it has a secret's name, or one of `secrets`.

    Raises:
        BundleError: a configuration file cannot be parsed, so that its secrets cannot be removed.
        OSError: a file cannot be read or written.
    """
    if not content.top:
        shutil.copyfile(content.source, target)
        return
    redactor = Redactor(filter(is_distinctive, secrets))
    # Python 3.9 has no parenthesized context managers
    with target.open("wb") as raw, gzip.GzipFile("", "wb", 6, raw, mtime=0) as compressed:  # noqa: SIM117
        with tarfile.open(fileobj=compressed, mode="w|", format=tarfile.PAX_FORMAT) as archive:
            for path, relative in _walk(content.source, "", content.excluded, ()):
                _add(archive, path, relative, f"{content.top}/{relative}".rstrip("/"), redactor)
            for name, path in sorted(content.further.items()):
                _add(archive, path, "", name, redactor)


def _walk(path: Path, relative: str, excluded: Sequence[str], parents: tuple[Path, ...]) -> Iterator[tuple[Path, str]]:
    """Files and directories in a fixed order. Links are followed, since a packaged JDK links to files in /etc."""
    if path.is_file():
        yield path, relative
    elif path.is_dir() and path.resolve() not in parents:
        yield path, relative
        for child in sorted(path.iterdir()):
            name = f"{relative}/{child.name}".lstrip("/")
            if not any(fnmatchcase(name, pattern) for pattern in excluded):
                yield from _walk(child, name, excluded, (*parents, path.resolve()))


def _add(archive: tarfile.TarFile, path: Path, relative: str, name: str, redactor: Redactor) -> None:
    info = tarfile.TarInfo(name)
    info.mtime, info.mode = _MTIME, 0o755 if path.stat().st_mode & 0o111 else 0o644
    if path.is_dir():
        info.type = tarfile.DIRTYPE
        archive.addfile(info)
    elif relative.startswith("etc/hadoop/") and path.suffix in _FORMATS:
        cleaned = _without_secrets(path, redactor)
        info.size = len(cleaned)
        archive.addfile(info, io.BytesIO(cleaned))
    else:
        with path.open("rb") as stream:
            info.size = os.fstat(stream.fileno()).st_size
            archive.addfile(info, stream)


def _without_secrets(path: Path, redactor: Redactor) -> bytes:
    """A configuration file in which every secret property is empty."""
    content = path.read_bytes()
    text = content.decode("utf-8", errors="replace")
    # A properties file escapes characters with a backslash
    if not redactor.finds(text + text.replace("\\", "")) and not any(
        map(hadoop_files.is_secret, re.split(r"[\s<=:]+", text))
    ):
        return content
    try:
        definitions = hadoop_files.definitions(text, _FORMATS[path.suffix])
    except hadoop_files.UnreadableFile as error:
        raise BundleError(
            f"{path} may hold a secret and cannot be parsed ({error}), expected a configuration file: "
            "repair it, or move it out of that directory"
        ) from error
    secrets = {
        name: "" for name, value in definitions if value and (hadoop_files.is_secret(name) or redactor.finds(value))
    }
    return hadoop_files.edit(text, _FORMATS[path.suffix], secrets).encode() if secrets else content
