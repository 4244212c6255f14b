"""A first installation replaces no Secret of the user, so the teardown deletes none."""

from __future__ import annotations

import base64
import json
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import CONFIGURATION, KubernetesError
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.identity import (
    Deployment,
    identify,
    require_free_secrets,
    require_recorded_release,
)

PLACE = {"uid": "1", "server": "https://kube", "namespace": "openwhisk", "release": "owdev"}
NEW = Deployment("", b"", None)


def check(deployment: Deployment, *names: str) -> None:
    secrets = {f"secrets/{name}": {"data": {"tls.crt": base64.b64encode(b"served")}} for name in names}
    release = SimpleNamespace(name="owdev", namespace="openwhisk", get=secrets.get, select=lambda *_query: [])
    require_free_secrets(release, deployment, json.dumps(PLACE))


@pytest.mark.parametrize("name", ["owdev-nginx", f"owdev-{CONFIGURATION}"])
@pytest.mark.parametrize("deployment", [NEW, Deployment("key", b"ours", PLACE | {"uid": "2"})])
def test_a_secret_of_the_user_is_reported(deployment, name):
    with pytest.raises(KubernetesError, match=name):
        check(deployment, name)


def test_other_names_an_installed_release_and_an_interrupted_installation_pass():
    check(NEW, "owdev-thesis")
    check(NEW, "owdev-nginx", "owdev-whisk.auth")
    check(Deployment("key", b"renewed", PLACE), "owdev-nginx")
    check(Deployment("key", b"served", None), "owdev-nginx")


def test_a_forgotten_namespace_is_rejected_while_the_release_exists():
    secrets = {"secrets/owdev-whisk.auth": {"data": {"system": base64.b64encode(b"key")}}}
    recorded = SimpleNamespace(name="owdev", namespace="mine", get=secrets.get, select=lambda *_query: [])
    selected, deployment = SimpleNamespace(name="owdev", namespace="openwhisk"), Deployment("key", b"", PLACE)
    require_recorded_release(recorded, recorded, deployment)
    with pytest.raises(KubernetesError, match="lambdafs_openwhisk_namespace=mine"):
        require_recorded_release(selected, recorded, deployment)
    secrets.clear()
    require_recorded_release(selected, recorded, deployment)


@pytest.mark.parametrize(("uid", "is_kept"), [("1", True), ("2", False)])
def test_the_recorded_volumes_belong_to_their_cluster(uid, is_kept):
    namespace = json.dumps({"metadata": {"uid": uid}})
    release = SimpleNamespace(name="owdev", namespace="openwhisk", server="", read=lambda _path: namespace)
    deployment = Deployment("key", b"", PLACE | {"volumes": [{"node": "a", "directory": "/d"}]})
    assert ("volumes" in json.loads(identify(release, deployment, uid))) == is_kept
