"""Which objects of a manifest count as data, queried with the real Kubernetes client."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.client import HelmError, Target
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.cluster import KubernetesCluster

from tests.unit.kubernetes_api import Api, kubernetes_api

PATHS = {
    "PersistentVolumeClaim": "/api/v1/namespaces/ow/persistentvolumeclaims/db",
    "Deployment": "/apis/apps/v1/namespaces/ow/deployments/db",
    "StatefulSet": "/apis/apps/v1/namespaces/ow/statefulsets/db",
    "Secret": "/api/v1/namespaces/ow/secrets/db",
}
MANIFEST = yaml.safe_dump_all({"kind": kind, "metadata": {"name": "db"}} for kind in PATHS)


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Api]:
    with kubernetes_api(tmp_path) as served:
        yield served


def has_data(api: Api) -> bool:
    return KubernetesCluster(str(api.kubeconfig), Target("owdev", "ow", 1)).has_data(MANIFEST)


@pytest.mark.parametrize("kind", PATHS)
def test_claims_and_workloads_hold_data(api: Api, kind: str) -> None:
    spec: dict[str, object] = {"selector": {}, "template": {}} if "/apps/" in PATHS[kind] else {}
    api.objects[PATHS[kind]] = {"kind": kind, "metadata": {"name": "db"}, "spec": spec}
    assert has_data(api) is (kind != "Secret")


def test_a_failed_query_does_not_count_as_no_data(api: Api) -> None:
    api.tokens.clear()
    with pytest.raises(HelmError, match="401"):
        has_data(api)
