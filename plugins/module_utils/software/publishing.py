# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Moves downloaded archives into a bundle's directory, once all of them are complete."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from .bundle import CHECKSUMS, BundleError, parse_checksums, sha256_of


@dataclass(frozen=True)
class Plan:
    """The checksums that a bundle lists `before` and `after`, and the files that it lacks or has in another version."""

    before: dict[str, str]
    after: dict[str, str]
    outdated: list[str]

    @property
    def changes(self) -> bool:
        return bool(self.outdated) or self.before != self.after


def plan(directory: Path, archives: Mapping[str, str]) -> Plan:
    """Compare a directory with the checksums of new archives. Other entries of its checksum file stay.

    Raises:
        BundleError: the directory has a checksum file that cannot be parsed, or an unlisted file would be replaced.
    """
    listing = directory / CHECKSUMS
    before = parse_checksums(listing.read_bytes(), str(listing)) if listing.exists() else {}
    outdated = [name for name in sorted(archives) if not _has(directory / name, archives[name])]
    if foreign := [name for name in outdated if name not in before and (directory / name).exists()]:
        raise BundleError(
            f"{directory} has {', '.join(foreign)} without an entry in {CHECKSUMS}, expected to replace only files of "
            "a bundle: set another software_export_dir"
        )
    return Plan(before, {**before, **archives}, outdated)


def move_archives(planned: Plan, incoming: Path, directory: Path) -> None:
    """Replace the outdated files by those in `incoming`.

    Raises:
        BundleError: one of them is missing or incomplete; then none is moved.
    """
    if broken := [name for name in planned.outdated if not _has(incoming / name, planned.after[name])]:
        raise BundleError(
            f"{incoming} has no complete {', '.join(broken)}, expected what the drivers packed; the bundle was not "
            "changed: check the free disk space and run again"
        )
    for name in planned.outdated:
        (incoming / name).replace(directory / name)


def _has(path: Path, checksum: str) -> bool:
    return path.is_file() and sha256_of(path) == checksum
