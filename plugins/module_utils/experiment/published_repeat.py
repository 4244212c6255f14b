# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory `repeat/` of a published copy. Release 0.10.0 did not filter it, and users may edit it."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

with suppress(ImportError):  # ansible-core requires it, but ansible-test imports module_utils without it
    import yaml

from .file import REPEATED_FILE, parsed
from .harmless import harmless_part
from .shared_settings import OMISSION

_SETTINGS_FILE = "settings.yml"


def published_repeat(directory: Path) -> tuple[dict[str, bytes], list[str]]:
    """Return the files by their paths in the directory, and a line for each omission.

    Raises:
        ExperimentError: a file is not YAML.
    """
    files: dict[str, bytes] = {}
    omitted: list[str] = []
    for name in (REPEATED_FILE, _SETTINGS_FILE):
        if (directory / name).is_file():
            files[name], own = _filtered(directory / name)
            omitted += (f"{name}: {one}" for one in own)
    stored = {file.relative_to(directory).as_posix() for file in directory.rglob("*") if file.is_file()}
    if others := stored - files.keys():
        omitted.append(f"*: files that the experiment has not written: {len(others)}")
    return files, omitted


def _filtered(file: Path) -> tuple[bytes, list[str]]:
    """The harmless part of a YAML file, and its omissions. Of its comments, only those that name omissions stay."""
    content = file.read_bytes()
    kept = harmless_part(parsed(content, str(file)))
    lines = content.decode("utf-8-sig", errors="replace").splitlines()
    earlier = (line.removeprefix(OMISSION) for line in lines if line.startswith(OMISSION))
    omitted = list(dict.fromkeys([*earlier, *kept.omitted]))
    notes = "".join(f"{OMISSION}{name}\n" for name in omitted)
    return f"{notes}{yaml.safe_dump(kept.value, sort_keys=False, allow_unicode=True)}".encode(), omitted
