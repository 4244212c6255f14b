# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where each part of a file system's software comes from: its own setting, or the bundle."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .bundle import PARTS, file_names


def sources(
    given: Mapping[str, Mapping[str, str]], bundle: Mapping[str, Mapping[str, str]], system: str
) -> dict[str, dict[str, Any]]:
    """The `source`, `checksum` and `setting` of each part, and whether it is `bundled`.

    Args:
        given: `source` and `checksum` as the settings of single archives have them. `hadoop` is given by system.
        bundle: the result of `read_bundle`.
        system: the file system.

    Returns:
        An entry for every part; its `source` is empty where nothing provides the part.
    """
    found = {}
    for part in PARTS:
        name = system if part == "hadoop" else part
        own = {**given[name], "setting": f"driver_vm_{name}_archive", "bundled": False}
        bundled = next((bundle[file] for file in file_names(part, system) if file in bundle), None)
        found[part] = (
            own if own["source"] or not bundled else {**bundled, "setting": "lambdafs_software", "bundled": True}
        )
    return found
