# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The builds that an experiment has measured, and their names.

A definition has `builds`, each with its `platform`, `label` and `parts` by its ID, and `deployed`, the ID of each
platform's current build. Runs carry that ID in their labels, except those of releases before 0.3.0.
The series of a variant is a build too: the deployed one with that variant's changes.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from typing import Any

from .earlier_formats import unlabeled_build
from .file import PLATFORMS, ExperimentError
from .results import key_of
from .variants import JAR, SETTINGS, SOFTWARE, VARIANT_BUILDS, series_of

# The label of the build that others are compared with
BASELINE = "baseline"
# The key of a variant's build that says whether it is the first variant
IS_BASELINE = "is_baseline"
_ID_LENGTH = 12
_MAX_LABEL_LENGTH = 60


def register_builds(known: Mapping[str, Any], found: Mapping[str, Any], label: str) -> dict[str, Any]:
    """Return `builds` and `deployed` of a definition.

    Args:
        known: the stored `builds`.
        found: the checksums and properties of each platform's deployed build.
        label: names the builds that are new, or else those without a name. It never replaces a name.

    Raises:
        ExperimentError: the label is invalid, or the deployed builds have other names.
    """
    if label and not (label.isprintable() and label[0].isalnum() and len(label) <= _MAX_LABEL_LENGTH):
        raise ExperimentError(
            [
                f"experiment_build is {label!r}, expected one line of at most {_MAX_LABEL_LENGTH} characters that"
                " starts with a letter or digit: correct it"
            ]
        )
    deployed = {platform: _build_id(platform, parts) for platform, parts in found.items()}
    builds = dict(known)
    for platform, build in deployed.items():
        builds[build] = {"platform": platform, "label": label, **known.get(build, {}), "parts": found[platform]}
    labels = {builds[build]["label"] for build in deployed.values()}
    if label and labels and label not in labels:
        # λFS is what users modify: an unnamed HopsFS beside it must not hide that no new build was deployed
        if names := sorted(labels - {""}):
            raise ExperimentError(
                [
                    f"The deployed build is the one that this experiment calls {' and '.join(map(repr, names))},"
                    f" expected a new one for experiment_build={label}: deploy it first, or omit experiment_build"
                ]
            )
        builds |= {build: {**builds[build], "label": label} for build in deployed.values()}
    return {"builds": builds, "deployed": deployed}


def register_variants(definition: Mapping[str, Any], files: Mapping[str, Any]) -> dict[str, Any]:
    """Return `builds` and `variant_builds` of a definition that has its deployed builds.

    The file says which variants are measured, so the builds of others are dropped. A system's only series has no label.

    Args:
        files: what `identified` returns for its variants.
    """
    known = definition["builds"]
    builds = {name: build for name, build in known.items() if IS_BASELINE not in build}
    ids: dict[str, dict[str, str]] = {}
    for system in definition["systems"] if files else ():
        platform, series = PLATFORMS[system], series_of(definition, system)
        if not (deployed := definition["deployed"].get(platform)):
            continue
        for index, (name, changes) in enumerate(series.items()):
            label = name if len(series) > 1 else ""
            own = {key: value for key, value in changes.items() if key not in (JAR, SOFTWARE)}
            replaced = files[name]["parts"] if changes.keys() & {JAR, SOFTWARE} else {}
            parts = {**known[deployed]["parts"], **replaced, "variant": {"name": label, **own}}
            is_deployed = not label and changes.keys() <= {SETTINGS}
            build = ids.setdefault(system, {})[name] = deployed if is_deployed else _build_id(platform, parts)
            if not is_deployed:
                stored = {"platform": platform, "label": label, **known.get(build, {})}
                builds[build] = stored | {"parts": parts, IS_BASELINE: not index}
    return {"builds": builds, **({VARIANT_BUILDS: ids} if ids else {})}


def _build_id(platform: str, parts: Mapping[str, Any]) -> str:
    # Hadoop's checksum covers the libraries, which the builds of release 0.3.0 do not list
    identifying = {name: part for name, part in parts.items() if name not in ("libraries", "shaded")}
    return hashlib.sha256(key_of({platform: identifying}).encode()).hexdigest()[:_ID_LENGTH]


def build_caveat(builds: Mapping[str, Any], build: str) -> str:
    """A sentence if a build's libraries differ from those of the first build with the same NameNode image."""
    parts = {name: one["parts"] for name, one in builds.items() if "libraries" in one.get("parts", {})}
    if build not in parts:
        return ""
    first = next(name for name in parts if parts[name]["namenode_images"] == parts[build]["namenode_images"])
    changed = sorted(
        {name for name, _checksum in parts[first]["libraries"].items() ^ parts[build]["libraries"].items()}
    )
    if parts[first].get("namenode_jars") != parts[build].get("namenode_jars"):
        changed = [name for name in changed if name not in parts[build].get("shaded", [])]
    if not changed:
        return ""
    old, new = (builds[name]["label"] or name for name in (first, build))
    return (
        f"The NameNodes of build {new} do not have its changes to {', '.join(changed)}:"
        f" they run the image of build {old}."
    )


def build_warnings(definition: Mapping[str, Any]) -> Iterator[str]:
    """Why the deployed NameNodes may not run what the build's name suggests."""
    variants = (build for own in definition.get(VARIANT_BUILDS, {}).values() for build in own.values())
    for build in dict.fromkeys([*definition["deployed"].values(), *variants]):
        if caveat := build_caveat(definition["builds"], build):
            yield f"{caveat} To measure those changes, put the jars into a new image in eks_openwhisk_runtimes"


def build_of(definition: Mapping[str, Any], manifest: Mapping[str, Any]) -> tuple[str, str]:
    """Return the ID and the label of a run's build."""
    if build := manifest["labels"].get("build"):
        return build, definition.get("builds", {}).get(build, {}).get("label", "")
    return unlabeled_build(manifest), ""
