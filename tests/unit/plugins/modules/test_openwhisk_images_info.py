"""What the module says of the images of a chart: all asked of a registry on loopback."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.modules import _openwhisk_images_info as openwhisk_images_info

from tests.container_registry import DIGEST, FORM, Registry, serving

KIND = "generic-namenode:10"


class Ended(SystemExit):
    """The module has exited."""


class Module:
    """Stand-in for AnsibleModule that remembers how it was left."""

    def __init__(self) -> None:
        self.params = {"kinds": [KIND], "timeout": 60.0, "values": {}, "registry_password": None}
        self.params |= {"kubeconfig": None, "image_registry": ""}
        self.result: dict[str, Any] = {}
        self.warnings: list[str] = []
        self.warn = self.warnings.append

    def exit_json(self, **result: Any) -> None:
        self.result = result
        raise Ended

    fail_json = exit_json


def manifest(host: str, runtime: str) -> str:
    """A release with two images and a runtime."""
    runtimes = {"runtimes": {"namenode": [{"kind": KIND, "image": f"{host}/{runtime}"}]}}
    environment = [{"name": "RUNTIMES_MANIFEST", "value": json.dumps(runtimes)}]
    containers = [{"image": f"{host}/ow/controller:1", "env": environment}, {"image": f"{host}/ow/kafka:1"}]
    return yaml.safe_dump({"metadata": {"name": "a"}, "spec": {"containers": containers}})


def left(monkeypatch: pytest.MonkeyPatch, text: str) -> Module:
    """The module after its run for a release."""
    module = Module()
    monkeypatch.setattr(openwhisk_images_info, "MixedSecretsModule", lambda **_options: module)
    monkeypatch.setattr(openwhisk_images_info, "rendered", lambda _module: text)
    with pytest.raises(Ended):
        openwhisk_images_info.main()
    return module


def registry(*images: str) -> Registry:
    return Registry(dict.fromkeys(images, FORM))


def test_all_images_are_there(monkeypatch: pytest.MonkeyPatch) -> None:
    with serving(registry("ow/controller:1", "ow/kafka:1", "own/namenode:1")) as served:
        module = left(monkeypatch, manifest(served.address, "own/namenode:1"))
    assert [image["state"] for image in module.result["images"]] == ["there"] * 3
    assert module.warnings == []


def test_missing_images_are_named_with_what_to_do(monkeypatch: pytest.MonkeyPatch) -> None:
    with serving(registry("ow/controller:1")) as served:
        message = left(monkeypatch, manifest(served.address, "own/namenode:1")).result["msg"]
    assert f"{served.address}/ow/kafka:1, {served.address}/own/namenode:1 (not found" in message
    assert "set eks_openwhisk_image_registry" in message
    assert "controller" not in message


def test_an_unreachable_registry_is_only_a_warning(monkeypatch: pytest.MonkeyPatch) -> None:
    with serving(Registry()) as gone:
        pass
    module = left(monkeypatch, manifest(gone.address, "own/namenode:1"))
    assert {image["state"] for image in module.result["images"]} == {"unknown"}
    assert len(module.warnings) == 1


@pytest.mark.parametrize(("kept", "is_rejected"), [(DIGEST, False), ("sha256:older", False), ("sha256:deleted", True)])
def test_a_kept_digest_must_still_be_there(monkeypatch: pytest.MonkeyPatch, kept: str, is_rejected: bool) -> None:
    with serving(registry("ow/controller:1", "ow/kafka:1", "own/namenode:1", "own/namenode:sha256:older")) as served:
        installed = [f"{served.address}/own/namenode:1@{kept}", f"{served.address}/own/replaced:1@sha256:deleted"]
        monkeypatch.setattr(openwhisk_images_info, "_installed_images", lambda _module: installed)
        message = left(monkeypatch, manifest(served.address, "own/namenode:1")).result.get("msg", "")
        assert (f"{installed[0]} (the tag now has {DIGEST})" in message) is is_rejected
        assert bool(message) is is_rejected
        # The settings follow the advice
        served.images[f"own/namenode:{DIGEST}"] = FORM
        assert "msg" not in left(monkeypatch, manifest(served.address, f"own/namenode:1@{DIGEST}")).result


def test_an_unusable_kubeconfig_is_only_a_warning(tmp_path: Path) -> None:
    module = Module()
    module.params |= {"kubeconfig": str(tmp_path / "none"), "namespace": "openwhisk", "release": "owdev"}
    assert (openwhisk_images_info._installed_images(module), len(module.warnings)) == ([], 1)
