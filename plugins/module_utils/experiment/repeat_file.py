# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The experiment's file in `repeat/`. It has a value for every key, so a later default does not change the repeat."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

with suppress(ImportError):  # ansible-core requires it, but ansible-test imports module_utils without it
    import yaml

from .axis import DEPLOYMENTS, HOPSFS_NAMENODES, Definition
from .file import DECLARED, KEYS, ORIGINAL, properties_of
from .harmless import harmless_part
from .repeat_record import RECORD
from .shared_settings import OMISSION
from .variants import JAR, SOFTWARE, VARIANTS

FILE_HEADER = "# Repeats the experiment; README.md has the commands. Each run of the experiment rewrites this file\n"
FILE_FOOTER = (
    f"# The builds must have the checksums in this file. To measure others, remove the key\n{ORIGINAL}: {RECORD}\n"
)


def repeated_file(definition: Definition, paths: Mapping[str, Mapping[str, str]]) -> tuple[str, list[str]]:
    """Return the text of the file, and the name of each value that it omits.

    Args:
        paths: where the repeat finds the `jar` and the `software` of each variant.
    """
    # The axis has the numbers of deployments
    keys = [key for key in KEYS if key in definition and key not in (DEPLOYMENTS, DECLARED)]
    given: dict[str, Any] = {key: definition[key] for key in keys}
    if HOPSFS_NAMENODES in given["axis"]:
        del given[HOPSFS_NAMENODES]
    if VARIANTS in given:
        given[VARIANTS] = {
            name: {key: value for key, value in own.items() if key not in (JAR, SOFTWARE)}
            for name, own in given[VARIANTS].items()
        }
    harmless = harmless_part(given)
    content = harmless.value
    for name, own in paths.items():
        content[VARIANTS][name] = {**own, **content[VARIANTS][name]}
    if not any(content["axis"].values()):
        del content["axis"]
    used = {name for _variant, name in properties_of({DEPLOYMENTS: [], **content})}
    if declared := [name for name in definition.get(DECLARED, ()) if name in used]:
        content[DECLARED] = declared
    notes = "".join(f"{OMISSION}{name}\n" for name in harmless.omitted)
    text = yaml.safe_dump(content, sort_keys=False, allow_unicode=True)
    return f"{FILE_HEADER}{notes}{text}{FILE_FOOTER}", harmless.omitted
