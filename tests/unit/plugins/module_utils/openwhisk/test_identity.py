"""A first installation replaces no Secret of the user, so the teardown deletes none."""

from __future__ import annotations

import base64
import json
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import CONFIGURATION, KubernetesError
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.identity import (
    Deployment,
    require_free_secrets,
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
