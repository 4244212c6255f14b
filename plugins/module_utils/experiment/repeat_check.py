# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares the builds and versions of a repeat with those of the original experiment."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..benchmark.config import LAMBDAFS
from ..common.advice import abridged
from .axis import Definition
from .directory import DEFINITION
from .file import ExperimentError
from .repeat_readme import README
from .repeat_record import ON_PURPOSE, REQUIRED_PARTS, VERSIONS, Build, Record, described_build
from .variants import JAR, SOFTWARE

_SHOWN_DIGITS, _SHOWN_NAMES = 12, 4
_OTHERWISE = f"To measure another build on purpose, {ON_PURPOSE}"


def check_repeat(
    original: Record, definition: Definition, files: Mapping[str, Any], versions: Mapping[str, Any], file: Path
) -> list[str]:
    """Return a warning for each difference from the original that a repeat tolerates.

    Args:
        definition: with the `builds` that are `deployed`.
        files: the result of `identified`.
        versions: the live ones of `VERSIONS`, and OpenWhisk's `images`.
        file: the experiment's file.

    Raises:
        ExperimentError: a variant or the deployment has another build.
    """
    problems, warnings = list(_variant_problems(original, files, file)), list(_version_warnings(original, versions))
    for platform, build in definition["deployed"].items():
        own = described_build(definition["builds"][build], versions.get("images", ()))
        known = [one for one in original.builds.values() if one.platform == platform]
        candidates = [one for one in known if one.label == own.label != ""] or known
        # No run has a part of the deployment that every variant replaces
        parts = [name for name in own.checksums if not (platform == LAMBDAFS and _is_replaced(name, files))]
        if same := [one for one in candidates if not _differing(own, one, parts)]:
            nearest = min(same, key=lambda one: (one.properties != own.properties, one.images != own.images))
            warnings += _build_warnings(own, nearest)
        elif candidates:
            problems.append(_build_problem(own, candidates, parts, file))
    if problems:
        raise ExperimentError(problems)
    if original.omitted:
        warnings.append(
            f"The results omit {abridged(original.omitted, _SHOWN_NAMES)} of the original's file, so the repeat may"
            f" measure something else: ask the author for the values, and add them to {file}"
        )
    return warnings


def _variant_problems(original: Record, files: Mapping[str, Any], file: Path) -> Iterator[str]:
    """A variant with a new name is the user's own addition."""
    for name, own in files.items():
        expected = original.variants.get(name, own["checksums"])
        for key, title in {JAR: "jar", SOFTWARE: "bundle"}.items():
            if (found := own["checksums"].get(key)) != expected.get(key):
                yield (
                    f"{file}: the {title} of variant {name} has the checksum {_shown(found)}, expected"
                    f" {_shown(expected.get(key))} as in the original: restore the {title} that"
                    f" {file.with_name(README)} names. {_OTHERWISE}"
                )


def _is_replaced(part: str, files: Mapping[str, Any]) -> bool:
    return bool(files) and all(part in own["parts"] for own in files.values())


def _differing(own: Build, other: Build, parts: Collection[str]) -> list[str]:
    return [name for name in parts if own.checksums[name] != other.checksums.get(name)]


def _build_problem(own: Build, candidates: Sequence[Build], parts: Collection[str], file: Path) -> str:
    names = [name for name in parts if any(_differing(own, one, [name]) for one in candidates)]
    found = ", ".join(f"{REQUIRED_PARTS[name]} {_shown(own.checksums[name])}" for name in names)
    expected = " or ".join(
        ", ".join(_shown(one.checksums.get(name)) for name in names) + (f" ({one.label})" if one.label else "")
        for one in candidates
    )
    return (
        f"The deployed build of {own.platform} has {found}, expected {expected} as in the original of {file}: deploy"
        f" it with the commands in {file.with_name(README)}. {_OTHERWISE}"
    )


def _shown(checksum: str | Mapping[str, str] | None) -> str:
    if isinstance(checksum, Mapping):
        return " and ".join(f"{_shown(one)} for {part}" for part, one in checksum.items())
    return "+".join(one[:_SHOWN_DIGITS] for one in (checksum or "none").split())


def _version_warnings(original: Record, versions: Mapping[str, Any]) -> Iterator[str]:
    for name, title in VERSIONS.items():
        if (found := versions.get(name)) and (expected := original.versions.get(name)) and found not in expected:
            yield f"The repeat has {title} {found}, and the original had {' and '.join(expected)}"


def _build_warnings(own: Build, original: Build) -> Iterator[str]:
    if lacking := [image for image in original.images if image not in own.images]:
        added = [image for image in own.images if image not in original.images]
        yield (
            f"The original had the images {abridged(lacking, _SHOWN_NAMES)}, and the repeat has"
            f" {abridged(added, _SHOWN_NAMES) or 'none in their place'}"
        )
    if own.properties != original.properties:
        yield (
            f"Hadoop's properties of {own.platform} differ from the original's: pass its settings.yml to site.yml, or"
            f" compare builds in both {DEFINITION}"
        )
