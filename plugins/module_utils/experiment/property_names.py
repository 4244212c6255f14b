# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that the measured builds know the properties that an experiment sets. Hadoop ignores any other name."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from difflib import get_close_matches
from typing import Any

from ..benchmark.config import LAMBDAFS, SYSTEMS
from .axis import Definition, affects
from .file import DECLARED, PLATFORMS, ExperimentError, place_of, properties_of

# What `nearest_names` has found in the jars of `hadoop`, and in a separate jar of the `namenode`
Names = Mapping[str, Sequence[str]]


def wanted_names(definition: Definition) -> dict[str, list[str]]:
    """The names that the jars of each file system are searched for."""
    return {one: sorted({name for _variant, name in _checked(definition, one)}) for one in SYSTEMS}


def _checked(definition: Definition, platform: str) -> Iterator[tuple[str, str]]:
    systems = [system for system in definition["systems"] if PLATFORMS[system] == platform]
    for variant, name in properties_of(definition):
        if name not in definition.get(DECLARED, ()) and any(affects(name, system) for system in systems):
            yield variant, name


def check_names(definition: Definition, deployed: Mapping[str, Names], files: Mapping[str, Any], origin: str) -> None:
    """Check each property against the build that it is set for.

    One variant that knows the property on the axis suffices, because a baseline lacks what another variant adds.

    Args:
        definition: with the `builds` that are `deployed`.
        deployed: the names in the deployed jars, by file system. Others are not checked.
        files: the result of `identified`. The `names` of a variant replace the deployed ones.
        origin: what the messages call the experiment's file.

    Raises:
        ExperimentError: a name is neither in the configuration nor in the jars.
    """
    problems = []
    for platform, names in deployed.items():
        parts = definition["builds"][definition["deployed"][platform]]["parts"]
        configuration = [*parts["properties"].values(), *parts.get("namenode_properties", {}).values()]
        replaced = {variant: own["names"] for variant, own in files.items()} if platform == LAMBDAFS else {}
        for variant, name in _checked(definition, platform):
            builds = [replaced.get(variant, {})] if variant or not replaced else replaced.values()
            known = set().union(*configuration, *(found for own in builds for found in {**names, **own}.values()))
            if name not in known:
                problems.append(f"{origin}: {place_of(variant)} has {name}, {_problem(name, platform, known)}")
    if problems:
        raise ExperimentError(problems)


def _problem(name: str, platform: str, known: set[str]) -> str:
    title = "λFS" if platform == LAMBDAFS else "HopsFS"
    nearest = "".join(f" (the nearest is {one})" for one in get_close_matches(name, known, n=1))
    return (
        f"which is in neither the configuration nor the jars of {title}, expected a property that it reads{nearest}:"
        f" correct it, or list it in {DECLARED} if the code composes the name"
    )
