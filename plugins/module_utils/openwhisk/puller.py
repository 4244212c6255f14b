# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pods that keep the images of runtimes on every invoker node, so that no action waits for a download."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..helm.credentials import Credentials
from ..helm.images import Source, runtime_image, runtime_prefix

ROLE = "openwhisk-role"
LITTLE = {"cpu": "1m", "memory": "16Mi"}


def image_puller(runtimes: Mapping[str, Sequence[Mapping[str, Any]]], settings: Mapping[str, Any]) -> dict[str, Any]:
    """A DaemonSet with one idle container for each image.

    Args:
        runtimes: families of runtimes, as in OpenWhisk's manifest.
        settings: `release`, `affinity`, `invoker_label`, `image_registry` and `image_digests`, as the role has them,
            and optionally the chart's value `docker.registry` as `docker_registry`.
    """
    source = Source(settings["image_registry"], settings["image_digests"])
    prefix = Credentials.of(settings.get("docker_registry")).prefix(source.registry)
    images = sorted(
        {
            runtime_prefix(entry, prefix) + ":".join(source.named(*runtime_image(entry).rsplit(":", 1)))
            for entries in runtimes.values()
            for entry in entries
        }
    )
    containers = [
        {
            "name": f"image-{number}",
            "image": image,
            **({"imagePullPolicy": "IfNotPresent"} if "@" in image else {}),
            "command": ["tail", "-f", "/dev/null"],
            "resources": {"requests": LITTLE, "limits": {"memory": LITTLE["memory"]}},
        }
        for number, image in enumerate(images)
    ]
    return on_invoker_nodes(f"{settings['release']}-runtime-images", {"containers": containers}, settings)


def on_invoker_nodes(name: str, pod: Mapping[str, Any], settings: Mapping[str, Any]) -> dict[str, Any]:
    """A DaemonSet that runs a pod wherever actions can run."""
    label = settings["invoker_label"]
    spec: dict[str, Any] = {
        **pod,
        **Credentials.of(settings.get("docker_registry")).pod_fields(settings["release"]),
        "terminationGracePeriodSeconds": 1,
        "tolerations": [{"key": ROLE, "operator": "Equal", "value": label, "effect": "NoSchedule"}],
    }
    if selector := {**({ROLE: label} if settings["affinity"] else {}), **settings.get("node_selector", {})}:
        spec["nodeSelector"] = selector
    # Failure reports find pods by the label `release`. The DaemonSet's selector omits it, because selectors are
    # immutable
    labels = {"name": name, "release": settings["release"]}
    return {
        "apiVersion": "apps/v1",
        "kind": "DaemonSet",
        "metadata": {"name": name, "labels": labels},
        "spec": {
            "selector": {"matchLabels": {"name": name}},
            "template": {"metadata": {"labels": labels}, "spec": spec},
        },
    }
