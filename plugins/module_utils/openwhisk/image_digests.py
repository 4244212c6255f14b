# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pins the images of the NameNodes' runtimes, so that nodes can cache them and a moved tag changes nothing."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..helm.credentials import Credentials
from ..helm.images import Source, runtime_image


def image_digests(
    runtimes: Mapping[str, Sequence[Mapping[str, Any]]],
    registry: str,
    findings: Sequence[Mapping[str, str]],
    installed: Sequence[str],
    docker_registry: Mapping[str, Any] | None = None,
    follows_tags: bool = False,
) -> dict[str, str]:
    """Map each runtime's image to its digest: the installed one, or for a new image the one that its registry reported.

    Args:
        runtimes: families of runtimes, as in OpenWhisk's manifest.
        registry: the registry that replaces each image's own, or empty.
        findings: as `_openwhisk_images_info` returns them.
        installed: the images of the installed release's runtimes.
        docker_registry: the chart's value `docker.registry`.
        follows_tags: whether a reported digest replaces the installed one.
    """
    kept = dict(image.split("@") for image in installed if "@" in image)
    prefix = Credentials.of(docker_registry).prefix(registry)
    resolved = {finding["image"]: finding["digest"] for finding in findings if finding["digest"]}
    resolved |= {image.removeprefix(prefix): digest for image, digest in resolved.items()}
    known = kept | resolved if follows_tags else resolved | kept
    images = [runtime_image(entry) for entries in runtimes.values() for entry in entries]
    pulled = {image: ":".join(Source(registry).named(*image.rsplit(":", 1))) for image in images if "@" not in image}
    return {image: known[name] for image, name in pulled.items() if name in known}


def superseded_images(installed: Sequence[str], present: Mapping[str, str], prefix: str) -> dict[str, str]:
    """Map each installed image whose tag has moved, by the name that nodes pull, to the tag's present digest.

    Args:
        installed: the images of the installed release's runtimes.
        present: the digest that its registry reports for each image that the settings name.
        prefix: what an invoker puts before a runtime's image.
    """
    kept = [image.split("@") for image in installed if "@" in image]
    return {
        f"{name}@{digest}": present[name]
        for tagged, digest in kept
        for name in (tagged, prefix + tagged)
        if present.get(name, digest) != digest
    }


def is_pinned(runtimes: Mapping[str, Sequence[Mapping[str, Any]]], kind: str, digests: Mapping[str, str]) -> bool:
    """Whether the image of a runtime kind, or each image of the family in `FAMILY:default`, has a digest."""
    images = [
        runtime_image(entry)
        for family, entries in runtimes.items()
        for entry in entries
        if kind in (entry["kind"], f"{family}:default")
    ]
    return bool(images) and all("@" in image or digests.get(image) for image in images)
