# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory `repeat/` among an experiment's results: what it must contain, and the changes that lead there."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from ..common.checksums import sha256_of
from ..file_system.jar_source import local_file
from ..software import selection
from ..software.tags import Files
from .axis import Definition
from .directory import write_result
from .file import REPEAT, REPEATED_FILE, ExperimentError
from .forecast import with_client_usd
from .harmless import harmless_part
from .matching import matches_of
from .plan import estimate, plan_of
from .repeat_file import repeated_file
from .repeat_readme import README, SETTINGS_FILE, Bundle, Readme, bundle_of, bundle_path, jar_path
from .repeat_record import RECORD, VERSIONS, Build, Record, described_build, read_record
from .results import Result, read_results
from .testbeds import SERVERS
from .variants import JAR, SOFTWARE, VARIANTS


@dataclass(frozen=True)
class Experiment:
    """An experiment on its deployment.

    Attributes:
        variants: the result of `identified`.
        software: the files that the deployment remembers.
        versions: the live ones of `VERSIONS`, and OpenWhisk's `images`.
        clients: how many VMs of each group the deployment has anyway.
        hourly_prices: of the `deployment` and of a VM of each group; empty without AWS.
    """

    directory: Path
    definition: Definition
    variants: Mapping[str, Any]
    software: Files
    versions: Mapping[str, Any]
    clients: Mapping[str, int]
    hourly_prices: Mapping[str, Any]


@dataclass(frozen=True)
class Changes:
    """What differs in `repeat/`.

    Attributes:
        jars: the source of each jar to copy.
        texts: the content of each file to write. The record is last.
    """

    jars: Mapping[Path, Path]
    texts: Mapping[Path, str]

    def apply(self) -> None:
        """Write the files. An earlier jar stays, because it may be the only copy of what its runs measured."""
        for file, source in self.jars.items():
            write_result(file, source.read_bytes())
        for file, text in self.texts.items():
            write_result(file, text.encode())


def changes_for(experiment: Experiment, settings: str | None) -> Changes:
    """Compare `repeat/` with what repeats the experiment. A README or a jar that the user has written stays.

    Args:
        settings: the text of the settings file; None keeps the stored one.

    Raises:
        ExperimentError: a run's manifest is damaged.
    """
    directory, definition = experiment.directory / REPEAT, experiment.definition
    stored, results = _stored_record(directory), read_results(experiment.directory)
    runs = [result for match in matches_of(definition, results) for result in match.valid]
    builds = _builds(experiment, stored, runs)
    own_bundles = {name: _variant_bundle(own) for name, own in experiment.variants.items()}
    bundles = _distinct([*(bundle_of(one.software) for one in builds.values()), *own_bundles.values()])
    paths = {name: _paths(own, own_bundles[name], bundles) for name, own in experiment.variants.items()}
    file, omitted = repeated_file(definition, paths)
    sources = dict(_jar_sources(experiment, builds, directory))
    record = Record(
        builds,
        {name: own["checksums"] for name, own in experiment.variants.items()},
        _versions(runs, experiment.versions),
        omitted,
        {jar_path(checksum): checksum for checksum in sources},
    )
    whole = with_client_usd(estimate(plan_of(definition, []), results, experiment.clients), experiment.hourly_prices)
    readme = Readme(definition["name"], record, bundles, whole, experiment.hourly_prices).text()
    record = replace(record, files={README: hashlib.sha256(readme.encode()).hexdigest(), **record.files})
    is_users = _checksum(directory / README) not in ("", stored.files.get(README))
    texts = {REPEATED_FILE: file, SETTINGS_FILE: settings, README: None if is_users else readme, RECORD: record.text()}
    return Changes(
        {copy: source for one, source in sources.items() if source != (copy := directory / jar_path(one))},
        {directory / name: text for name, text in texts.items() if text not in (None, stored_text(directory / name))},
    )


def stored_text(file: Path) -> str:
    """The content of a file; empty if there is none."""
    return file.read_text(encoding="utf-8", errors="replace") if file.is_file() else ""


def _checksum(file: Path) -> str:
    return sha256_of(file) if file.is_file() else ""


def _stored_record(directory: Path) -> Record:
    try:
        return read_record(directory / RECORD)
    except ExperimentError:  # without a record, a README counts as the user's
        return Record()


def _builds(experiment: Experiment, stored: Record, runs: Sequence[Result]) -> dict[str, Build]:
    """The deployed builds, and without variants also the earlier ones that the tables have."""
    definition = experiment.definition
    measured = set() if VARIANTS in definition else {run.manifest["labels"].get("build") for run in runs}
    software = {name: file["checksum"].partition(":")[2] for name, file in sorted(experiment.software.items())}
    builds = {}
    for name, entry in definition["builds"].items():
        if name in definition["deployed"].values():
            builds[name] = replace(described_build(entry, experiment.versions.get("images", ())), software=software)
        elif name in measured and "parts" in entry:
            builds[name] = replace(stored.builds.get(name) or described_build(entry), label=entry["label"])
    return builds


def _variant_bundle(files: Mapping[str, Any]) -> Bundle:
    return {Path(one["source"]).name: one["checksum"] for one in files["uploads"] if one["is_archive"]}


def _distinct(bundles: Sequence[Bundle]) -> list[Bundle]:
    return [one for index, one in enumerate(bundles) if one and one not in bundles[:index]]


def _paths(files: Mapping[str, Any], bundle: Bundle, bundles: Sequence[Bundle]) -> dict[str, str]:
    jar = {JAR: jar_path(files["checksums"][JAR])} if JAR in files["checksums"] else {}
    return jar | ({SOFTWARE: bundle_path(bundle, bundles)} if bundle else {})


def _jar_sources(experiment: Experiment, builds: Mapping[str, Build], directory: Path) -> Iterator[tuple[str, Path]]:
    """The checksum of each jar that the user has supplied, and a file with it: if possible, the copy itself."""
    uploads = [one for own in experiment.variants.values() for one in own["uploads"] if not one["is_archive"]]
    deployed = (
        local_file(experiment.software[selection.JAR]["source"]) if selection.JAR in experiment.software else None
    )
    recorded = ((build.software or {}).get(selection.JAR) for build in builds.values())
    wanted: dict[str, list[Path | None]] = {checksum: [deployed] for checksum in recorded if checksum}
    for upload in uploads:
        wanted.setdefault(upload["checksum"], []).append(Path(upload["source"]))
    for checksum, sources in wanted.items():
        files = (one for one in (directory / jar_path(checksum), *sources) if one and _checksum(one) == checksum)
        if source := next(files, None):
            yield checksum, source


def _versions(runs: Sequence[Result], live: Mapping[str, Any]) -> dict[str, list[str]]:
    """The versions that the runs had, because the deployment may have been upgraded since."""
    found = [
        {**run.manifest.get("versions", {}), **{name: run.testbed[name].partition(" ")[2] for name in SERVERS}}
        for run in runs
    ] or [dict(live)]
    versions = {name: sorted({str(one[name]) for one in found if one.get(name)}) for name in VERSIONS}
    return dict(harmless_part({"versions": versions}).value["versions"])
