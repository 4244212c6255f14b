# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the software of a run: what its settings name, and otherwise what the deployment remembers."""

from __future__ import annotations

from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from .bundle import NAMES, BundleError, base_location
from .tags import Files, checksums, decode

NONE = "none"
"""The value of a setting that discards what the deployment remembers for it."""
JAR = "eks_openwhisk_namenode_jar"
_NO_FILE = {"source": "", "checksum": ""}


def remembered(bundle: Files | None, tags: Mapping[str, str]) -> Files:
    """The remembered files that still apply. A different bundle also replaces the files that overrode the old one.

    Args:
        bundle: the bundle that the settings name; empty for `none`, and None if they name nothing.
        tags: the tags of the security group.
    """
    stored = decode(tags)
    return stored if bundle is None or checksums(bundle) == checksums(_bundled(stored)) else {}


def vanished_bundle(error: BundleError, location: str, tags: Mapping[str, str]) -> dict[str, dict[str, str]]:
    """The remembered bundle, if it came from this location and the error says that it no longer exists there."""
    cause = error.__cause__
    if not isinstance(cause, FileNotFoundError) and getattr(cause, "code", None) != HTTPStatus.NOT_FOUND:
        return {}
    base = base_location(location.strip())
    return {name: dict(file) for name, file in _bundled(decode(tags)).items() if file["source"] == f"{base}/{name}"}


def software_selection(archives: Files, bundle: Files | None, tags: Mapping[str, str]) -> dict[str, Any]:
    """The software of drivers, clients and HopsFS NameNodes.

    Args:
        archives: the value of each setting `driver_vm_NAME_archive` and its checksum, by NAME.
        bundle: see `remembered`.
        tags: the tags of the security group.

    Returns:
        `archives` and `bundle` for `sources`; `is_default`, whether nothing says which bundle to use; and `record`,
        the files to remember once they are installed.
    """
    stored = remembered(bundle, tags)
    files = _bundled(stored) if bundle is None else bundle
    settings = {name: f"driver_vm_{name}_archive" for name in archives}
    own = {name: _archive(archives[name], stored.get(setting, _NO_FILE)) for name, setting in settings.items()}
    ended = {name: _NO_FILE for name in decode(tags) if name not in stored}
    return {
        "archives": own,
        "bundle": files,
        "is_default": bundle is None and not files,
        "record": {**ended, **files, **{settings[name]: file for name, file in own.items()}},
    }


def _bundled(files: Files) -> Files:
    return {name: file for name, file in files.items() if name in NAMES}


def _archive(given: Mapping[str, str], stored: Mapping[str, str]) -> Mapping[str, str]:
    if given["source"] == NONE:
        return _NO_FILE
    return given if given["source"] else stored
