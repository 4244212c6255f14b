# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Names of container images: which a chart uses, and the same ones in another registry or at a fixed digest."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible.module_utils.common.yaml import yaml_load_all

RUNTIMES = "RUNTIMES_MANIFEST"
"""Variable of OpenWhisk's services that names the images of its runtimes."""
_RUNTIMES_REGISTRY = "CONFIG_whisk_containerFactory_runtimesRegistry_url"


@dataclass(frozen=True)
class Image:
    """An image's name in its parts.

    Attributes:
        host: its registry; empty for Docker Hub.
        path: its repository in that registry.
        tag: its tag; empty if it has only a digest.
        digest: its digest with the algorithm; empty if it has only a tag.
    """

    host: str
    path: str
    tag: str = "latest"
    digest: str = ""

    @property
    def version(self) -> str:
        """The reference to request from a registry."""
        return self.digest or self.tag


@dataclass(frozen=True)
class Source:
    """Overrides for where images are pulled from.

    Attributes:
        registry: host and path prefix of a registry for all images; empty to use each image's own.
        digests: digest by the image's name as the chart has it.
    """

    registry: str = ""
    digests: Mapping[str, str] = field(default_factory=dict)

    def named(self, name: str, tag: str) -> tuple[str, str]:
        """The name and tag of an image after the overrides."""
        digest = self.digests.get(f"{name}:{tag}", "")
        image = parsed(f"{name}:{tag}")
        registry = self.registry.rstrip("/")
        if registry and image.host != registry.partition("/")[0]:
            name = f"{registry}/{image.path}"
        return name, f"{tag}@{digest}" if digest else tag


def parsed(text: str) -> Image:
    """The parts of an image's name, read as container runtimes read it."""
    name, _at, digest = text.partition("@")
    first, slash, rest = name.partition("/")
    host = first if slash and ("." in first or ":" in first or first == "localhost") else ""
    path = rest if host else name
    path, _colon, tag = path.partition(":")
    if not host and "/" not in path:
        path = f"library/{path}"
    return Image(host, path, tag or ("" if digest else "latest"), digest)


def values_from(source: Source, values: Mapping[str, Any]) -> dict[str, Any]:
    """The values that take a chart's images from a source, for every `imageName` and `imageTag` in its values."""
    found: dict[str, Any] = {}
    name, tag = values.get("imageName"), values.get("imageTag")
    if isinstance(name, str) and tag is not None:
        changed = source.named(name, str(tag))
        if changed != (name, str(tag)):
            found["imageName"], found["imageTag"] = changed
    for key, value in values.items():
        if isinstance(value, Mapping) and (below := values_from(source, value)):
            found[key] = below
    return found


def runtimes_from(source: Source, content: Any) -> Any:
    """A runtimes manifest, or a part of it, with its images taken from a source."""
    if isinstance(content, list):
        return [runtimes_from(source, item) for item in content]
    if not isinstance(content, dict):
        return content
    if "name" in content and "tag" in content:
        before = "/".join(part for part in (content.get("registry"), content.get("prefix"), content["name"]) if part)
        name, tag = source.named(before, str(content["tag"]))
        if (name, tag) == (before, str(content["tag"])):
            return content
        if name == before and content.get("registry"):
            return {**content, "tag": tag}
        prefix, _slash, last = name.rpartition("/")
        return {"prefix": prefix, "name": last, "tag": tag}
    return {key: runtimes_from(source, value) for key, value in content.items()}


def runtime_image(entry: Mapping[str, Any]) -> str:
    """The name of the image of a runtime."""
    image = entry["image"]
    if isinstance(image, str):
        return image
    path = "/".join(part for part in (image.get("registry"), image.get("prefix"), image["name"]) if part)
    return f"{path}:{image.get('tag') or 'latest'}"


def runtime_prefix(entry: Mapping[str, Any], prefix: str) -> str:
    """Return the prefix that an invoker adds to a runtime's image: none if the image has the key `registry`."""
    return "" if isinstance(entry["image"], Mapping) and entry["image"].get("registry") else prefix


def images_of(manifest: str, kinds: frozenset[str]) -> list[str]:
    """The images of a release's objects, excluding tests, and those of the given action kinds.

    Args:
        manifest: what Helm renders.
        kinds: kinds of actions; `FAMILY:default` is the default of a family.
    """
    containers = [
        container
        for item in yaml_load_all(manifest)
        if item and "helm.sh/hook" not in (item["metadata"].get("annotations") or {})
        for container in _containers(item)
    ]
    variables = {one["name"]: one.get("value") for container in containers for one in container.get("env") or []}
    prefix = variables.get(_RUNTIMES_REGISTRY) or ""
    return sorted({image for one in containers for image in (one["image"], *_runtimes(one, kinds, prefix))})


def runtime_images(workload: Mapping[str, Any]) -> list[str]:
    """The images of all runtimes that the containers of a workload know."""
    entries = [entry for container in _containers(workload) for _family, entry in _runtime_entries(container)]
    return sorted({runtime_image(entry) for entry in entries})


def container_images(objects: Iterable[Mapping[str, Any]]) -> list[str]:
    """The images of the containers of pods or workloads."""
    return sorted({container["image"] for item in objects for container in _containers(item) if "image" in container})


def _containers(item: Any) -> Iterator[Mapping[str, Any]]:
    """The containers of an object, wherever its pods' specification is."""
    if isinstance(item, Mapping):
        for key, value in item.items():
            if key in {"containers", "initContainers"} and isinstance(value, list):
                yield from value
            else:
                yield from _containers(value)


def _runtimes(container: Mapping[str, Any], kinds: frozenset[str], prefix: str) -> Iterator[str]:
    for family, entry in _runtime_entries(container):
        if entry["kind"] in kinds or (entry.get("default") and f"{family}:default" in kinds):
            yield runtime_prefix(entry, prefix) + runtime_image(entry)


def _runtime_entries(container: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    for variable in container.get("env") or []:
        if variable["name"] == RUNTIMES and variable.get("value"):
            for family, entries in json.loads(variable["value"])["runtimes"].items():
                yield from ((family, entry) for entry in entries)
