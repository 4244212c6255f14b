"""Whether registries have images: asked of a server on loopback."""

from __future__ import annotations

import threading
import time

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm import registry as helm_registry
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.registry import (
    MISSING,
    THERE,
    UNKNOWN,
    query_image,
    query_images,
)
from docker.auth import INDEX_URL

from tests.container_registry import DIGEST, FORM, Registry, serving

SECONDS = 60
"""Far above what an answer takes on a busy machine."""


def test_images_of_docker_hub_are_found_by_its_own_names(monkeypatch: pytest.MonkeyPatch) -> None:
    with serving(Registry({"library/nginx:1.21.1": FORM, "openwhisk/controller:ef725a6": FORM})) as registry:
        monkeypatch.setattr(helm_registry, "DOCKER_HUB", f"http://{registry.address}")
        names = ["nginx:1.21.1", "openwhisk/controller:ef725a6", "openwhisk/controller:gone", "wurstmeister/kafka:2.12"]
        found = query_images(names, SECONDS)
    assert [(finding.image, finding.state) for finding in found] == [
        (names[0], THERE),
        (names[1], THERE),
        (names[2], MISSING),
        (names[3], MISSING),
    ]
    assert found[0].digest == DIGEST


def test_the_address_of_docker_hub_is_that_of_the_docker_sdk() -> None:
    assert helm_registry.base_url("") + "/v1/" == INDEX_URL


def test_without_the_docker_sdk_the_missing_package_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(helm_registry, "DOCKER_HUB", "")
    found = query_image("nginx:1.21.1", SECONDS)
    assert found.state == UNKNOWN
    assert found.reason.endswith("pip install docker")


def test_a_manifest_that_nodes_cannot_read_is_as_good_as_none() -> None:
    old = "application/vnd.docker.distribution.manifest.v1+prettyjws"
    with serving(Registry({"coreos/etcd:v3.4.0": old, "coreos/etcd:v3.4.33": FORM}, challenge="")) as registry:
        found = [query_image(f"{registry.address}/coreos/etcd:{tag}", SECONDS) for tag in ("v3.4.0", "v3.4.33")]
    assert [finding.state for finding in found] == [MISSING, THERE]
    assert "schema 1" in found[0].reason


def test_a_digest_is_requested_instead_of_the_tag() -> None:
    with serving(Registry({f"own/image:{DIGEST}": FORM}, challenge="")) as registry:
        assert query_image(f"{registry.address}/own/image:latest@{DIGEST}", SECONDS).state == THERE


@pytest.mark.parametrize(
    ("registry", "reason"),
    [
        (Registry({"a/b:1": FORM}, challenge="Basic"), "requires authentication"),
        (Registry(status=429), "HTTP 429"),
        (Registry(status=503), "HTTP 503"),
    ],
)
def test_an_image_that_a_registry_does_not_report_is_unknown(registry: Registry, reason: str) -> None:
    with serving(registry):
        found = query_image(f"{registry.address}/a/b:1", SECONDS)
    assert found.state == UNKNOWN
    assert reason in found.reason


def test_a_registry_that_is_not_there_is_unknown() -> None:
    with serving(Registry()) as registry:
        pass
    found = query_image(f"{registry.address}/a/b:1", SECONDS)
    assert found.state == UNKNOWN
    assert "cannot be reached" in found.reason


def test_an_unresponsive_registry_times_out() -> None:
    with serving(Registry({"a/b:1": FORM}, wait=threading.Event())) as registry:
        begun = time.monotonic()
        found = query_images([f"{registry.address}/a/b:{tag}" for tag in range(30)], 0.5)
        assert time.monotonic() - begun < SECONDS
    assert {finding.state for finding in found} == {UNKNOWN}
