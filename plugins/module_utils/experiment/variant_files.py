# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds and identifies the jars and bundles of an experiment's variants on the control node."""

from __future__ import annotations

import tarfile
import tempfile
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path, PurePosixPath
from typing import Any

from ..benchmark.config import HOPSFS, LAMBDAFS
from ..common.checksums import sha256_of
from ..file_system.hadoop_build import describe_build, library_checksums, own_jars, shaded_libraries
from ..file_system.hadoop_classes import members_of
from ..file_system.jar_properties import nearest_names
from ..file_system.namenode_jar import find_jar
from ..file_system.staged_files import STAGE
from ..settings.paths import local_path
from ..software.bundle import CHECKSUMS, BundleError, file_names, read_bundle
from ..software.tags import Files
from .axis import Definition
from .file import PLATFORMS, ExperimentError, setting_defaults
from .variants import JAR, JVM_OPTIONS, SOFTWARE, VARIANTS, Variant

_MAIN_CLASS = "org.apache.hadoop.hdfs.serverless.OpenWhiskHandler"


def located(definition: Definition, file: Path) -> dict[str, Variant]:
    """The variants with absolute paths. A relative one starts at the directory of the experiment's file.

    Raises:
        ExperimentError: a jar or a bundle does not exist.
    """
    variants: dict[str, Variant] = {}
    problems = []
    for name, variant in definition.get(VARIANTS, {}).items():
        paths = {key: _absolute(variant[key], file.parent) for key in (JAR, SOFTWARE) if key in variant}
        variants[name] = {**variant, **{key: str(path) for key, path in paths.items()}}
        for key, path in paths.items():
            if key == JAR and f"{_MAIN_CLASS.replace('.', '/')}.class" not in members_of(path):
                expected = f"λFS's hadoop-hdfs jar, with {_MAIN_CLASS}"
            elif key == SOFTWARE and not (path / CHECKSUMS).is_file():
                expected = f"the directory of a bundle, with {CHECKSUMS}"
            else:
                continue
            found = "" if path.exists() else ", which does not exist"
            problems.append(f"{file}: {VARIANTS}.{name}.{key} is {path}{found}, expected {expected}: correct it")
    if problems:
        raise ExperimentError(problems)
    return variants


def _absolute(path: str, directory: Path) -> Path:
    return Path(local_path(path)) if path.startswith(("~", "$")) else directory.absolute() / path


def identified(
    variants: Mapping[str, Variant], systems: list[str], recorded: Files, properties: Collection[str] = ()
) -> dict[str, dict[str, Any]]:
    """Describe the files of each located variant.

    Args:
        systems: those that the experiment measures.
        recorded: the files that the deployment remembers.
        properties: the names to search their jars for.

    Returns:
        By name: `checksums`, which replace its paths in the definition; the `parts` of a build that it replaces;
        the `uploads` for the driver, of which the clients need the archives; and where a run finds them there,
        as `jar`, `hadoop_home` and `benchmark_dir`. Its `names` are those that `check_names` needs.

    Raises:
        ExperimentError: a bundle is damaged, or differs in a part that a variant cannot change.
    """
    bundles = {path: _bundle(path) for path in {one[SOFTWARE] for one in variants.values() if SOFTWARE in one}}
    _check_fixed_parts({"the deployment": recorded, **dict(sorted(bundles.items()))}, systems)
    software = {path: _software(path, bundle, properties) for path, bundle in bundles.items()}
    found = {}
    for name, variant in variants.items():
        own = software.get(variant.get(SOFTWARE), {"checksums": {}, "parts": {}, "names": {}, "uploads": []})
        if JAR in variant:
            upload = _upload(variant[JAR], sha256_of(Path(variant[JAR])), is_archive=False)
            own = own | {
                "checksums": own["checksums"] | {JAR: upload["checksum"]},
                "parts": own["parts"] | {"namenode_jars": [upload["checksum"]]},
                "names": own["names"] | {"namenode": nearest_names(properties, [Path(variant[JAR])])},
                "uploads": [*own["uploads"], upload],
                "jar": upload["path"],
            }
        found[name] = own
    return found


def with_checksums(definition: Definition, files: Mapping[str, Any]) -> dict[str, Any]:
    """The definition with the checksums from `identified` in place of its variants' paths."""
    variants = {name: {**definition[VARIANTS][name], **own["checksums"]} for name, own in files.items()}
    return {**definition, **({VARIANTS: variants} if variants else {})}


def applied_variant(run: Mapping[str, Any], files: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """What a run's variant replaces on the driver: the `software` of its clients, and that of its `namenodes`."""
    changes = run.get("changes", {})
    own = files[run["variant"]] if changes.keys() & {JAR, SOFTWARE} else {}
    jar = {"jar": own["jar"], "checksum": own["parts"]["namenode_jars"][0]} if own else {}
    return {
        "software": {key: own[key] for key in ("hadoop_home", "benchmark_dir") if key in own},
        "namenodes": {**jar, JVM_OPTIONS: changes.get(JVM_OPTIONS, [])} if run.get("variant") else {},
    }


def _bundle(path: str) -> Files:
    try:
        bundle = read_bundle(path)
    except BundleError as error:
        raise ExperimentError([str(error).replace("lambdafs_software", f"{SOFTWARE} in {VARIANTS}")]) from error
    if (name := file_names("hadoop", LAMBDAFS)[0]) not in bundle:
        raise ExperimentError([f"{path}/{CHECKSUMS} lacks {name}, expected λFS in the bundle of a variant: add it"])
    return bundle


def _check_fixed_parts(bundles: Mapping[str, Files], systems: list[str]) -> None:
    fixed = [*file_names("jdk", LAMBDAFS), *file_names("ndb_client", LAMBDAFS)]
    if HOPSFS in map(PLATFORMS.get, systems):
        fixed += [file_names(part, HOPSFS)[0] for part in ("hadoop", "benchmark")]
    for name in fixed:
        owners = {files[name]["checksum"]: owner for owner, files in bundles.items() if name in files}
        if len(owners) > 1:
            raise ExperimentError(
                [
                    f"{name} differs between {' and '.join(owners.values())}, expected a variant to change only λFS's"
                    f" Hadoop and benchmark utility: remove it from the variant's {CHECKSUMS}, or deploy each bundle"
                    " and measure it with experiment_build"
                ]
            )


def _upload(source: str, checksum: str, is_archive: bool) -> dict[str, Any]:
    path = f"{STAGE}/{checksum}{'' if is_archive else '.jar'}"
    return {"source": source, "checksum": checksum, "path": path, "is_archive": is_archive}


def _software(path: str, bundle: Files, properties: Collection[str]) -> dict[str, Any]:
    hadoop = _verified(bundle[file_names("hadoop", LAMBDAFS)[0]])
    with unpacked(Path(hadoop["source"]), "bin", "share/hadoop") as home:
        if not (jar := find_jar([home], _MAIN_CLASS)):
            raise ExperimentError([f"{hadoop['source']} has no jar with {_MAIN_CLASS}, expected λFS: correct {path}"])
        parts = {"hadoop": describe_build(home)["checksum"], "namenode_jars": [sha256_of(jar)]}
        parts |= {"libraries": library_checksums(home), "shaded": shaded_libraries(home)}
        found = {"hadoop_home": hadoop["path"], "jar": f"{hadoop['path']}/{jar.relative_to(home)}"}
        names = {"hadoop": nearest_names(properties, own_jars(home)), "namenode": []}
    uploads = {"hadoop": hadoop}
    if name := next((name for name in file_names("benchmark", LAMBDAFS) if name in bundle), None):
        utility = uploads["benchmark"] = _verified(bundle[name])
        with unpacked(Path(utility["source"]), member := setting_defaults()["jar"]) as directory:
            if not (directory / member).is_file():
                raise ExperimentError([f"{utility['source']} lacks {member}, expected the utility: correct {path}"])
            parts["utility"] = sha256_of(directory / member)
        found["benchmark_dir"] = utility["path"]
    checksums = {SOFTWARE: {part: upload["checksum"] for part, upload in uploads.items()}}
    return found | {"checksums": checksums, "parts": parts, "names": names, "uploads": list(uploads.values())}


def _verified(file: Mapping[str, str]) -> dict[str, Any]:
    source, listed = Path(file["source"]), file["checksum"].partition(":")[2]
    if not source.is_file() or sha256_of(source) != listed:
        raise ExperimentError(
            [
                f"{source} {'has changed' if source.is_file() else 'is missing'}, expected the file in its"
                f" {CHECKSUMS}: run `sha256sum *.tar.gz *.jar > {CHECKSUMS}` in that directory"
            ]
        )
    return _upload(str(source), listed, is_archive=True)


@contextmanager
def unpacked(archive: Path, *parts: str) -> Iterator[Path]:
    """Yield a temporary directory with some files or directories of an archive, without the archive's top directory.

    Raises:
        ExperimentError: it is no archive.
    """

    def select(member: tarfile.TarInfo, destination: str) -> tarfile.TarInfo | None:
        name = PurePosixPath(*PurePosixPath(member.name).parts[1:])
        link = str(PurePosixPath(*PurePosixPath(member.linkname).parts[1:])) if member.islnk() else member.linkname
        with suppress(tarfile.FilterError):  # such as a link that leaves the archive
            if any(map(name.is_relative_to, parts)):
                return tarfile.data_filter(member.replace(name=str(name), linkname=link), destination)
        return None

    with tempfile.TemporaryDirectory(prefix="lambdafs-variant-") as directory:
        try:
            with tarfile.open(archive) as opened:
                opened.extractall(directory, filter=select)  # noqa: S202 - `select` applies the filter `data`
        except (tarfile.TarError, EOFError) as error:
            raise ExperimentError(
                [f"{archive} cannot be unpacked ({error}), expected a tar archive: replace it"]
            ) from error
        yield Path(directory)
