# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the software that new drivers, clients and HopsFS NameNodes would lack."""

from __future__ import annotations

import re
import tarfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from ..common.tiers import ALL
from .architecture import architecture_problems
from .bundle import download_problem, file_names, is_url, sha256_of
from .remedies import remedies

_COMPONENTS = {tier.group: tier.component for tier in ALL if tier.group.endswith(("_lambdafs", "_hopsfs"))}
_TITLES = {"lambdafs": "λFS", "hopsfs": "HopsFS"}
# The names of official images. Any other image may have the software, which the role checks on the VM
_UBUNTU = re.compile(r"ubuntu(-[\w-]+)?/images/")
_DEBIAN = re.compile(r"debian-\d+-")
_NDB_CLIENT = "lib/native/libndbclient.so"
_NAMENODE_JAR = "share/hadoop/hdfs/hadoop-hdfs-[0-9]*.jar"


@dataclass(frozen=True)
class Wanted:
    """The settings that decide which software is needed.

    Attributes:
        sources: the result of `sources` for each file system.
        finds_namenode_jar: whether OpenWhisk gets the jar in the driver's Hadoop distribution.
        runs_basic_test: whether the verify stage runs λFS's basic test.
    """

    sources: Mapping[str, Mapping[str, Mapping[str, Any]]]
    install_method: str = "auto"
    jdk: str = "auto"
    jdk_package: str = "openjdk-8-jdk-headless"
    library_path: Sequence[str] = ()
    finds_namenode_jar: bool = True
    runs_basic_test: bool = True


def new_images(
    tiers: Sequence[Mapping[str, Any]], images: Mapping[str, Mapping[str, Any]], instances: Sequence[Mapping[str, Any]]
) -> dict[str, str]:
    """The name of the AMI of each file system tier that has fewer instances than its count."""
    present = [instance["tags"].get("Component") for instance in instances]
    return {
        tier["name"]: images[tier["name"]]["name"]
        for tier in tiers
        if tier["name"] in _COMPONENTS and int(tier["count"]) > present.count(_COMPONENTS[tier["name"]])
    }


def problems(wanted: Wanted, images: Mapping[str, str]) -> list[str]:
    """One line for everything that is missing or unusable.

    Args:
        wanted: the settings.
        images: the result of `new_images`.
    """
    found: list[str] = []
    for system, parts in wanted.sources.items():
        own = {tier: image for tier, image in images.items() if tier.endswith(f"_{system}")}
        if own:
            unusable = [line for source in parts.values() if source["source"] for line in _unusable(source)]
            found += [*unusable, *_missing(wanted, system, own, inspect=not unusable)]
    return list(dict.fromkeys(found))


def processor_problems(wanted: Wanted, images: Mapping[str, Mapping[str, Any]]) -> list[str]:
    """Why the archives cannot run on new instances, given the AMI of each tier. A custom AMI may need no archive."""
    users: dict[tuple[str, str], list[str]] = {}
    for tier, image in images.items():
        if wanted.install_method == "archive" or (wanted.install_method == "auto" and _is_stock(image["name"])):
            users.setdefault((tier.rpartition("_")[2], image.get("architecture", "")), []).append(tier)
    return [
        f"{', '.join(tiers)}: {problem}"
        for (system, architecture), tiers in users.items()
        for problem in architecture_problems(architecture, wanted.sources[system])
    ]


def _is_stock(image: str) -> bool:
    return bool(_UBUNTU.match(image) or _DEBIAN.match(image))


def message(lines: Sequence[str], region: str, advice: str = "") -> str:
    """One error message for all problems, with the possible fixes."""
    listed = "".join(f"  - {line}\n" for line in lines)
    return f"The instances to be created in {region} would lack software:\n{listed}{advice or remedies()}"


def _unusable(source: Mapping[str, Any]) -> Iterator[str]:
    place, setting = source["source"], source["setting"]
    if is_url(place):
        # The URL of a single archive may be reachable only from the VPC
        if source["bundled"] and (reason := download_problem(place)):
            yield f"{place} cannot be downloaded ({reason}), expected the file that {setting} lists"
        return
    path = Path(place).expanduser()
    # Ansible searches several directories for a relative path
    if not path.is_absolute():
        return
    try:
        checksum = sha256_of(path)
    except OSError as error:
        yield f"{path} cannot be read ({error.strerror}), expected the file of {setting}"
        return
    if checksum != source["checksum"]:
        yield f"{path} has {checksum}, expected {source['checksum'] or 'that'} as the checksum for {setting}"


def _missing(wanted: Wanted, system: str, images: Mapping[str, str], inspect: bool) -> Iterator[str]:
    parts, title = wanted.sources[system], _TITLES[system]
    stock = [tier for tier, image in images.items() if _is_stock(image)]
    if wanted.install_method == "preinstalled":
        return
    without_hadoop = list(images) if wanted.install_method == "archive" else stock
    tests = "driver_lambdafs" in stock and wanted.runs_basic_test
    needs_jar = "driver_lambdafs" in without_hadoop and wanted.finds_namenode_jar

    def missing(part: str, what: str, tiers: Sequence[str]) -> str:
        return f"{file_names(part, system)[0]} (or {parts[part]['setting']}): {what}, for {', '.join(tiers)}"

    if without_hadoop and not parts["hadoop"]["source"]:
        with_jar = " with the NameNode jar" if needs_jar else ""
        yield missing("hadoop", f"the Hadoop distribution of {title}{with_jar}", without_hadoop)
    try:
        members = _members(parts["hadoop"]["source"]) if without_hadoop and inspect else None
    except (tarfile.TarError, EOFError, OSError) as error:
        members = None
        yield f"{parts['hadoop']['source']} cannot be unpacked ({' '.join(str(error).split())}), expected a tar archive"
    if members is not None:
        for pattern in ("bin/hdfs", *([_NAMENODE_JAR] if needs_jar else [])):
            if not any(fnmatchcase(member, pattern) for member in members):
                yield f"{parts['hadoop']['source']} has no {pattern}, expected it in the archive's one top directory"
    no_hadoop = not parts["hadoop"]["source"]
    no_client = no_hadoop or (members is not None and _NDB_CLIENT not in members)
    if stock and no_client and not (parts["ndb_client"]["source"] or wanted.library_path):
        yield missing("ndb_client", f"NDB's client library, unless the Hadoop archive has {_NDB_CLIENT}", stock)
    debian = [tier for tier in stock if _DEBIAN.match(images[tier])]
    no_package = debian if wanted.jdk_package.startswith("openjdk-8-") else []
    if (without_java := list(images) if wanted.jdk == "archive" else no_package) and not parts["jdk"]["source"]:
        yield missing("jdk", "Java 8", without_java)
    if tests and not parts["basic_test"]["source"]:
        yield missing("basic_test", "the basic test, unless file_system_basic_test is never", ["driver_lambdafs"])


def _members(source: str) -> set[str] | None:
    """The paths below the top directory of an archive on the control node; None where they cannot be known here."""
    path = Path(source).expanduser()
    if not path.is_absolute() or path.suffix == ".zst":
        return None
    with tarfile.open(path, "r|*") as archive:
        return {member.name.partition("/")[2] for member in archive}
