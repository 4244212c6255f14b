# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The variants of an experiment: builds and settings that it deploys in turn, and measures at every point.

The first variant is the baseline. Each is a series of the systems that it affects.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ..benchmark.config import LAMBDAFS
from ..common.redaction import Redactor
from .axis import Definition, affects, axis_of, changes_of, deployment_axis
from .properties import is_property, property_problem

Variant = Mapping[str, Any]

VARIANTS = "variants"
# The key of a definition with the ID of each series' build, by system and by the name of its variant
VARIANT_BUILDS = "variant_builds"
JAR, SOFTWARE, PROPERTIES, JVM_OPTIONS, SETTINGS = "jar", "software", "properties", "jvm_options", "settings"
_TYPES: Mapping[str, tuple[type[Any], str]] = {
    JAR: (str, "the path of a NameNode jar"),
    SOFTWARE: (str, "the path of a bundle"),
    PROPERTIES: (dict, "Hadoop's properties by their names"),
    JVM_OPTIONS: (list, "a list such as [-XX:+UseG1GC]"),
    SETTINGS: (dict, "settings by their names"),
}
_NAME = re.compile(r"[^\W_][\w .+-]{0,59}")
_MAX_VARIANTS = 20


def variant_form_problems(variants: Any) -> Iterator[str]:
    """What keeps the file's key from being read as variants."""
    if not isinstance(variants, Mapping) or not 0 < len(variants) <= _MAX_VARIANTS:
        yield f"{VARIANTS} is {variants!r}, expected 1 to {_MAX_VARIANTS} names, each with its changes: correct it"
        return
    for name, variant in variants.items():
        if not (isinstance(name, str) and _NAME.fullmatch(name)):
            yield f"{VARIANTS} has {name!r}, expected a name that begins with a letter or digit: correct or quote it"
        if not isinstance(variant or {}, Mapping):
            yield f"{VARIANTS}.{name} is {variant!r}, expected some of {', '.join(_TYPES)}: correct it"
            continue
        for key, value in (variant or {}).items():
            place = f"{VARIANTS}.{name}.{key}"
            if key not in _TYPES:
                yield f"{VARIANTS}.{name} has {key!r}, expected some of {', '.join(_TYPES)}: correct it"
            elif not isinstance(value, _TYPES[key][0]) or value == "":
                yield f"{place} is {value!r}, expected {_TYPES[key][1]}: correct it"
            elif key == PROPERTIES:
                yield from _property_problems(place, value)
            elif key == JVM_OPTIONS:
                yield from _option_problems(place, value)


def _property_problems(place: str, properties: Mapping[Any, Any]) -> Iterator[str]:
    for name, value in properties.items():
        if not (is_property(name) and (axis := deployment_axis(name))):
            yield f"{place} has {name!r}, expected the name of a Hadoop property: correct it"
        elif problem := property_problem(name, place):
            yield problem
        elif not axis.values.accepts(value):
            yield f"{place} has {name}: {value!r}, expected {axis.values.description}: correct it"


def _option_problems(place: str, options: list[Any]) -> Iterator[str]:
    if not all(isinstance(option, str) and re.fullmatch(r"-\S+", option) for option in options):
        yield f"{place} has an item that is no option, expected one such as -XX:+UseG1GC in each: correct it"
    elif Redactor().values(options) != options:
        yield (
            f"{place} has a secret, expected none, because the results publish them: move it to"
            " eks_openwhisk_namenode_jvm_options"
        )


def variants_of(given: Mapping[str, Any]) -> dict[str, Variant]:
    """The file's variants without their empty keys, so that equal variants compare equal."""
    return {name: {key: value for key, value in (own or {}).items() if value} for name, own in given.items()}


def variant_problems(definition: Definition) -> Iterator[str]:
    """Where a variant would change nothing that is measured, or what the axis changes."""
    axis, values = axis_of(definition)
    systems = definition["systems"]
    used = {key for own in definition["operations"].values() for key in own}
    varied = {axis}.union(
        *(changes_of({"deployment": {}, **definition}, one, values[0])[PROPERTIES] for one in systems if values)
    )
    for name, variant in definition.get(VARIANTS, {}).items():
        place = f"{VARIANTS}.{name}"
        for key in sorted({*variant.get(SETTINGS, ()), *variant.get(PROPERTIES, ())} & varied, key=str):
            yield f"{place} sets {key}, expected it only on the axis, which varies it: remove one of them"
        for key in sorted({*variant.get(SETTINGS, ())} - used, key=str):
            yield f"{place}.{SETTINGS} has {key!r}, expected some of {', '.join(sorted(used))}: correct it"
        applied = [effect_of(variant, system) for system in systems]
        unused = [key for key in variant if key != PROPERTIES and not any(key in one for one in applied)]
        unused += [key for key in variant.get(PROPERTIES, ()) if not any(affects(key, one) for one in systems)]
        for key in unused:
            yield f"{place} has {key}, expected a change that affects {' or '.join(systems)}: correct it or systems"


def effect_of(variant: Variant, system: str) -> dict[str, Any]:
    """The changes of a variant that apply to a system."""
    of_lambdafs = (JAR, SOFTWARE, JVM_OPTIONS) if system == LAMBDAFS else ()
    changes = {key: variant.get(key) for key in (*of_lambdafs, SETTINGS)}
    changes[PROPERTIES] = {name: value for name, value in variant.get(PROPERTIES, {}).items() if affects(name, system)}
    return {key: value for key, value in changes.items() if value}


def series_of(definition: Definition, system: str) -> dict[str, Variant]:
    """The changes of each series of a system, by the name of its variant. The baseline is first.

    A variant that equals the baseline shows how much two measurements of one build differ. It is a series of one
    system, λFS if that is measured. Without variants, a system has one series, without a name and without changes.
    """
    if not (variants := definition.get(VARIANTS)):
        return {"": {}}
    (name, baseline), *others = variants.items()
    repeats = system == min(definition["systems"], key=lambda one: one != LAMBDAFS)
    own = effect_of(baseline, system)
    return {name: own} | {
        name: effect
        for name, variant in others
        if (effect := effect_of(variant, system)) != own or (repeats and variant == baseline)
    }


def with_settings(definition: Definition, variant: Variant) -> Definition:
    """The definition with a variant's settings in the operations that use them."""
    settings = variant.get(SETTINGS, {})
    operations = {
        name: {key: settings.get(key, value) for key, value in own.items()}
        for name, own in definition["operations"].items()
    }
    return {**definition, "operations": operations}
