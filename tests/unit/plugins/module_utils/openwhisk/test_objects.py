"""Listing a namespace while an API fails."""

from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import KubernetesError
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.objects import list_objects


def release_with_failing(group):
    things = {"name": "things", "kind": "Thing", "namespaced": True, "verbs": ["list", "delete"]}
    discovery = {
        "/apis": {"groups": [{"preferredVersion": {"groupVersion": f"{group}/v1"}}]},
        f"/apis/{group}/v1": {"resources": [things]},
    }

    def select(_path, _selector):
        raise KubernetesError("conversion webhook failed", 500)

    return SimpleNamespace(namespace="openwhisk", get=discovery.get, select=select)


def test_a_broken_custom_resource_is_reported_as_unknown():
    assert list_objects(release_with_failing("example.org")) == ([], ["/apis/example.org/v1/things"])


@pytest.mark.parametrize("group", ["apps", "rbac.authorization.k8s.io"])
def test_a_failure_of_kubernetes_itself_is_an_error(group):
    with pytest.raises(KubernetesError):
        list_objects(release_with_failing(group))
