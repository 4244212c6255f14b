# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory `repeat/` of a published copy. Release 0.10.0 did not filter it, and users may edit it."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

with suppress(ImportError):  # ansible-core requires it, but ansible-test imports module_utils without it
    import yaml

from ..common.checksums import sha256_of
from .file import REPEATED_FILE, parsed
from .harmless import harmless_part
from .repeat_file import FILE_FOOTER, FILE_HEADER
from .repeat_readme import SETTINGS_FILE
from .repeat_record import RECORD, read_record
from .shared_settings import OMISSION, SETTINGS_HEADER
from .variants import JAR, SOFTWARE, VARIANTS

_OWN_COMMENTS = frozenset(f"{FILE_HEADER}{FILE_FOOTER}{SETTINGS_HEADER}".splitlines())


def published_repeat(directory: Path) -> tuple[dict[str, bytes], list[str]]:
    """Return the files by their paths in the directory, and a line for each omission.

    The README and the jars must have the checksums in the record, so none is a file that the user has put there.

    Raises:
        ExperimentError: a file is not YAML, or the record is damaged.
    """
    stored = {file.relative_to(directory).as_posix(): file for file in sorted(directory.rglob("*")) if file.is_file()}
    files: dict[str, bytes] = {}
    omitted: list[str] = []
    for name in (name for name in (REPEATED_FILE, SETTINGS_FILE) if name in stored):
        files[name], own = _filtered(stored.pop(name))
        omitted += (f"{name}: {one}" for one in own)
    if RECORD in stored:
        record = read_record(stored.pop(RECORD))
        files[RECORD] = record.text().encode()
        for name in (name for name in record.files if name in stored):
            if sha256_of(file := stored.pop(name)) == record.files[name]:
                files[name] = file.read_bytes()
            else:
                omitted.append(f"{name}: the whole file, which is not the one that the experiment wrote")
    if stored:
        omitted.append(f"*: {len(stored)} of the files, which the experiment has not written")
    return files, omitted


def _filtered(file: Path) -> tuple[bytes, list[str]]:
    """The harmless part of a YAML file, and its omissions. It loses the comments that a user has added."""
    content = file.read_bytes()
    given = parsed(content, str(file))
    kept = harmless_part(given)
    # Without its path, a variant would measure the deployed build. With this one, the file is rejected
    for name, variant in given.get(VARIANTS, {}).items():
        for key in sorted({JAR, SOFTWARE}.intersection(variant or ())):
            kept.value[VARIANTS][name].setdefault(key, "omitted")
    text = yaml.safe_dump(kept.value, sort_keys=False, allow_unicode=True)
    lines = content.decode("utf-8-sig", errors="replace").splitlines()
    notes = [line for line in lines if line.startswith(OMISSION)]
    omitted = list(dict.fromkeys([*(line.removeprefix(OMISSION) for line in notes), *kept.omitted]))
    values = [line for line in lines if line not in notes and not (line.startswith("#") and line in _OWN_COMMENTS)]
    if values == text.splitlines():
        return content, omitted
    return "".join([*(f"{OMISSION}{name}\n" for name in omitted), text]).encode(), omitted
