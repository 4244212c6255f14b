"""The chart's registry credentials reach every pod and the image check, which all agree on the images' names."""

from __future__ import annotations

import base64
import json
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm import registry as helm_registry
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.chart import with_images
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.credentials import Credentials
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.images import Source, images_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import Replacement, replacements
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.registry import MISSING, THERE, query_image
from docker.auth import INDEX_NAME, INDEX_URL

from tests.container_registry import FORM, Registry, serving

LOGIN = f"Basic {base64.b64encode(b'me:right').decode()}"


@pytest.mark.parametrize(
    ("name", "image_registry", "server", "is_prefix"),
    [
        ("", "", INDEX_NAME, False),
        (f"{INDEX_NAME}/", "", f"{INDEX_NAME}/", False),
        (INDEX_URL, "", INDEX_URL, False),
        ("mirror.example", "mirror.example/ow", "mirror.example", False),
        ("mirror.example", "", "mirror.example/", True),
    ],
)
def test_only_a_mirror_prefixes_images(
    tmp_path: Path, name: str, image_registry: str, server: str, is_prefix: bool
) -> None:
    template = tmp_path / "templates/pod.yaml"
    template.parent.mkdir()
    use, prefix = "{{ quote .Values.docker.registry.name }}", "{{- .Values.docker.registry.name -}}"
    template.write_text(use + prefix, encoding="ascii")
    values = with_images(
        tmp_path, [], {"docker": {"registry": {"name": name, "username": "me"}}}, Source(image_registry)
    )
    assert values["docker"]["registry"] == {"name": server, "username": "me"}
    assert template.read_text(encoding="ascii") == use + prefix * is_prefix


def test_runtime_images_are_checked_where_the_invoker_pulls_them() -> None:
    entries = [{"kind": "a", "image": {"name": "a"}}, {"kind": "b", "image": {"registry": "own.example", "name": "b"}}]
    variables = [
        {"name": "RUNTIMES_MANIFEST", "value": json.dumps({"runtimes": {"java": entries}})},
        {"name": "CONFIG_whisk_containerFactory_runtimesRegistry_url", "value": "mirror.example/"},
    ]
    pod = {"metadata": {}, "spec": {"containers": [{"image": "invoker", "env": variables}]}}
    assert images_of(json.dumps(pod), frozenset("ab")) == ["invoker", "mirror.example/a:latest", "own.example/b:latest"]


def test_a_bare_pod_is_recreated_for_its_pull_secret() -> None:
    specs = Credentials().pod_fields("owdev"), Credentials(username="me").pod_fields("owdev")
    before, after = (json.dumps({"kind": "Pod", "metadata": {"name": "wskadmin"}, "spec": spec}) for spec in specs)
    assert replacements(before, after) == [Replacement("Pod", "wskadmin", keep_pods=False)]


@pytest.mark.parametrize("challenge", ["Bearer", "Basic"])
def test_a_private_image_is_checked_with_the_credentials(challenge: str) -> None:
    with serving(Registry({"a/b:1": FORM}, challenge, login=LOGIN)) as registry:
        right, wrong = (
            query_image(f"{registry.address}/a/b:1", 60, Credentials(f"{registry.address}/", "me", password))
            for password in ("right", "wrong")
        )
    assert (right.state, wrong.state) == (THERE, MISSING)
    assert "docker.registry.username" in wrong.reason


def test_the_credentials_of_docker_hub_go_to_no_other_registry(monkeypatch: pytest.MonkeyPatch) -> None:
    with serving(Registry({"a/b:1": FORM}, login=LOGIN)) as hub, serving(Registry({"a/b:1": FORM})) as public:
        monkeypatch.setattr(helm_registry, "DOCKER_HUB", f"http://{hub.address}")
        for image in ("a/b:1", f"{public.address}/a/b:1"):
            assert query_image(image, 60, Credentials("", "me", "right")).state == THERE
