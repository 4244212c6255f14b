# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rejects secrets in an experiment's file. Its values identify the runs, so the results store them all."""

from __future__ import annotations

from collections.abc import Iterator

from ..benchmark.manifest import SECRET
from ..common.redaction import Redactor
from .axis import Definition, axis_of
from .variants import PROPERTIES, SETTINGS, VARIANTS

_EXTRA = "workload_extra"


def secret_problems(definition: Definition) -> Iterator[str]:
    """Where the workload's properties, a variant's properties or the axis have a secret. No message shows it."""
    name, values = axis_of(definition)
    places = [("axis", {name: value}) for value in values]
    places += [(_EXTRA, own.get(_EXTRA, {})) for own in definition["operations"].values()]
    for variant, own in definition.get(VARIANTS, {}).items():
        places.append((f"{VARIANTS}.{variant}.{PROPERTIES}", own.get(PROPERTIES, {})))
        places.append((f"{VARIANTS}.{variant}.{SETTINGS}.{_EXTRA}", own.get(SETTINGS, {}).get(_EXTRA, {})))
    yield from dict.fromkeys(
        f"{place} has a secret in {key}, expected none, because the results store its values: remove it, or move it to"
        " driver_vm_properties or file_system_namenode_properties"
        for place, properties in places
        for key, value in properties.items()
        if SECRET.search(key) or (isinstance(value, str) and Redactor().text(value) != value)
    )
