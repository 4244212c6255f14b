# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stages a chart in its own directory, from a directory, an archive, a URL or a repository, and adds files."""

from __future__ import annotations

import hashlib
import json
import re
import shutil
import tarfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible.module_utils.common.yaml import yaml_load

from ..common.merging import merged
from .client import Helm
from .credentials import Credentials
from .images import Source, runtimes_from, values_from

CHART_FILE = "Chart.yaml"
_IMAGE_PREFIX = re.compile(rb"\{\{-?\s*\.Values\.docker\.registry\.name\s*-?\}\}")


class ChartError(Exception):
    """The chart was not found, or is not the expected one."""


@dataclass(frozen=True)
class ChartSource:
    """Where a chart comes from."""

    chart: str
    """Path of a directory or an archive, URL of an archive, or a name in the repository."""
    repository: str = ""
    version: str = ""
    checksum: str = ""
    """SHA-256 of the archive, or empty."""


@dataclass(frozen=True)
class JsonFile:
    """A JSON file that is added to the chart: one of the chart's own files, with additional content."""

    name: str
    base: str
    content: Mapping[str, Any]
    leave_out: Sequence[str] = ()
    """Keys to omit from the chart's own file, at any depth."""


def staged(source: ChartSource, files: Sequence[JsonFile], helm: Helm, folder: Path) -> Path:
    """Stage the complete chart under an empty directory, and return its path.

    Raises:
        ChartError: the source does not exist, or does not contain exactly one chart.
        HelmError: a download failed.
    """
    path = Path(source.chart).expanduser()
    if source.repository or source.chart.startswith(("http://", "https://", "oci://")):
        # Keep the archive for its checksum, because Helm discards it when it unpacks a chart
        helm.pull(source.chart, source.repository, source.version, folder, unpack=False)
        (path,) = folder.iterdir()
    if path.is_dir():
        shutil.copytree(path, folder / path.name, ignore=shutil.ignore_patterns(".git"))
    elif path.is_file():
        _unpack(path, folder)
    else:
        raise ChartError(f"no chart at {path}; expected a chart directory or archive; correct the path")
    if source.checksum:
        _check(source.checksum, path if path.is_file() else None)
    roots = [root for root in folder.iterdir() if (root / CHART_FILE).is_file()]
    if len(roots) != 1:
        raise ChartError(f"{source.chart} contains {len(roots)} charts; expected one directory with a {CHART_FILE}")
    for file in files:
        _add(roots[0], file)
    return roots[0]


def with_images(chart: Path, files: Sequence[JsonFile], values: Mapping[str, Any], source: Source) -> dict[str, Any]:
    """Point a staged chart's images at a source: update its added files, and return the matching values."""
    for file in files:
        path = chart / file.name
        content = runtimes_from(source, json.loads(path.read_text(encoding="utf-8")))
        path.write_text(json.dumps(content, sort_keys=True), encoding="utf-8")
    complete = merged(default_values(chart), values)
    return merged(values, values_from(source, complete), _with_credentials(chart, complete, source))


def default_values(chart: Path) -> Mapping[str, Any]:
    """The chart's own values."""
    path = chart / "values.yaml"
    return (yaml_load(path.read_text(encoding="utf-8")) if path.is_file() else None) or {}


def _with_credentials(chart: Path, values: Mapping[str, Any], source: Source) -> dict[str, Any]:
    """Drop the chart's prefix of images where `Credentials` has none, and return the values that name the registry."""
    docker = values.get("docker")
    registry = docker.get("registry") if isinstance(docker, Mapping) else None
    credentials = Credentials.of(registry if isinstance(registry, Mapping) else None)
    if not credentials.server:
        if credentials.username:
            raise ChartError("credentials for Docker Hub need the Python package docker: pip install docker")
        return {}
    prefix = credentials.prefix(source.registry)
    if not prefix:
        for path in filter(Path.is_file, (chart / "templates").rglob("*")):
            path.write_bytes(_IMAGE_PREFIX.sub(b"", path.read_bytes()))
    return {"docker": {"registry": {"name": prefix or credentials.server}}}


def add_objects(chart: Path, objects: Sequence[Mapping[str, Any]], prefix: str = "added") -> None:
    """Add Kubernetes objects to a staged chart, in files whose names begin with the prefix."""
    for number, item in enumerate(objects):
        folder = chart / "templates"
        folder.mkdir(exist_ok=True)
        (folder / f"{prefix}-{number}.yaml").write_text(json.dumps(item, sort_keys=True), encoding="utf-8")


def remove_templates(chart: Path, names: Sequence[str]) -> None:
    """Delete the named files from a staged chart's templates, if the chart has them."""
    templates = chart / "templates"
    for path in list(templates.rglob("*")):
        if path.relative_to(templates).as_posix() in names and path.is_file():
            path.unlink()


def title(chart: Path) -> str:
    """Name and version of a chart, as Helm writes them."""
    about = yaml_load((chart / CHART_FILE).read_text(encoding="utf-8"))
    return f"{about['name']}-{about['version']}"


def digest(chart: Path) -> str:
    """A short digest of every file of a chart, by name and content."""
    sha = hashlib.sha256()
    for path in sorted(path for path in chart.rglob("*") if path.is_file()):
        content = path.read_bytes()
        sha.update(f"{path.relative_to(chart)}\0{len(content)}\0".encode() + content)
    return sha.hexdigest()[:16]


def _unpack(archive: Path, folder: Path) -> None:
    try:
        with tarfile.open(archive) as tar:
            members = [member for member in tar if member.isfile() or member.isdir()]
            tar.extractall(folder, members, filter="data")
    except tarfile.OutsideDestinationError as error:
        raise ChartError(
            f"{archive} has {error.tarinfo.name} outside its directory; expected a .tgz created by helm package"
        ) from error
    except tarfile.TarError as error:
        raise ChartError(
            f"{archive} is not a chart archive ({error}); expected a .tgz created by helm package"
        ) from error


def _check(wanted: str, archive: Path | None) -> None:
    found = hashlib.sha256(archive.read_bytes()).hexdigest() if archive else "undefined for a directory"
    if found != wanted:
        raise ChartError(f"the chart's SHA-256 is {found}; expected {wanted}; correct the checksum or the chart")


def _add(chart: Path, file: JsonFile) -> None:
    base = chart / file.base
    if not base.is_file():
        raise ChartError(f"the chart has no {file.base}; expected an OpenWhisk chart; choose another chart")
    own = _without(json.loads(base.read_text(encoding="utf-8")), frozenset(file.leave_out))
    content = merged(own, file.content)
    (chart / file.name).write_text(json.dumps(content, sort_keys=True), encoding="utf-8")


def _without(content: Any, names: frozenset[str]) -> Any:
    """JSON without the members of these names."""
    if isinstance(content, dict):
        return {name: _without(value, names) for name, value in content.items() if name not in names}
    return [_without(value, names) for value in content] if isinstance(content, list) else content
