"""The values that the role eks_openwhisk derives from its settings."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta
from typing import Any

import jsonschema
import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._log_keeper import log_keeper
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._role_checks import mounts_secret

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

TEMPLATE = "-Dwhisk.kubernetes.pod-template="


def role(**given: Any) -> Roles:
    settings: dict[str, Any] = {"groups": {}, "__lambdafs_tags": {"Cluster": "c"}, "__eks_openwhisk_iam": {}}
    return Roles("settings", "eks_openwhisk", **{**settings, **given})


def test_the_chart_takes_every_value_of_the_role() -> None:
    schema = json.loads((ROOT / "lab/charts/openwhisk/values.schema.json").read_text(encoding="utf-8"))
    found = role(
        _eks_openwhisk_capacity={"pool_memory_mb": 266666},
        __eks_openwhisk_keys={"system": "a", "guest": "b", "database": "c"},
    )
    for name in ("values", "secret_values", "first_values"):
        jsonschema.validate(found.value(f"__eks_openwhisk_{name}"), schema)
    assert found.value("__eks_openwhisk_values.whisk.containerPool.userMemory") == "266666m"
    assert role(eks_openwhisk_pool_memory_mb=5).value("__eks_openwhisk_values.whisk.containerPool.userMemory") == "5m"


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({}, True),
        ({"lambdafs_openwhisk_release": "other"}, True),
        ({"eks_openwhisk_invoker_options": "-Dmine=1"}, True),
        ({"eks_openwhisk_invoker_options": f"{TEMPLATE}'{{}}'"}, False),
        ({"eks_openwhisk_invoker_options": f"{TEMPLATE}'{{secretName:owdev-namenode-config}}'"}, True),
        ({"eks_openwhisk_values": {"invoker": {"options": "-Dmine=1"}}}, False),
        ({"eks_openwhisk_values": {"invoker": {"containerFactory": {"impl": "docker"}}}}, False),
    ],
)
def test_an_override_of_the_pod_template_is_detected(given: dict[str, Any], expected: bool) -> None:
    assert (
        mounts_secret(*role(**given).value("[__eks_openwhisk_values.invoker, __eks_openwhisk_configuration]"))
        is expected
    )


def test_only_the_charts_own_database_is_initialized() -> None:
    assert role().value("__eks_openwhisk_first_values") == {"db": {"wipeAndInit": True}}
    assert role(eks_openwhisk_values={"db": {"external": True}}).value("__eks_openwhisk_first_values") == {}


@pytest.mark.parametrize("external", [True, False])
def test_a_requested_wipe_applies_only_to_the_first_revision(external: bool) -> None:
    found = role(eks_openwhisk_values={"db": {"wipeAndInit": True, "external": external}})
    assert found.value("__eks_openwhisk_first_values") == {"db": {"wipeAndInit": True}}
    assert found.value("__eks_openwhisk_values")["db"]["wipeAndInit"] is False


def test_invokers_are_restarted_before_their_tokens_expire() -> None:
    def pod(name: str, days: int) -> dict[str, Any]:
        created = datetime.now(UTC) - timedelta(days=days)
        return {"metadata": {"name": name, "creationTimestamp": created.strftime("%Y-%m-%dT%H:%M:%SZ")}}

    pods = {"resources": [pod("b", 61), pod("young", 59), pod("a", 89)]}
    assert role(__eks_openwhisk_pods=pods).value("__eks_openwhisk_old_pods") == ["a", "b"]
    assert role(__eks_openwhisk_pods={"skipped": True}).value("__eks_openwhisk_old_pods") == []
    asked = int((datetime.now(UTC) - timedelta(days=50)).timestamp())
    found = role(__eks_openwhisk_pods=pods, eks_openwhisk_restart_asked=asked)
    assert found.value("__eks_openwhisk_old_pods") == ["a", "b", "young"]


def test_a_successor_is_another_pod_of_the_same_name_that_is_ready() -> None:
    def seen(uid: str, ready: str) -> bool:
        pod = {"metadata": {"uid": uid}, "status": {"conditions": [{"type": "Ready", "status": ready}]}}
        listed = {"resources": [{"metadata": {"uid": "old"}}]}
        found = role(__eks_openwhisk_pods=listed, __eks_openwhisk_successor={"resources": [pod]})
        return bool(found.value("__eks_openwhisk_succeeded"))

    assert [seen("old", "True"), seen("new", "False"), seen("new", "True")] == [False, False, True]
    none = role(__eks_openwhisk_pods={"resources": []}, __eks_openwhisk_successor={"resources": []})
    assert none.value("__eks_openwhisk_succeeded") is False


def test_nodes_that_take_an_invoker_are_counted() -> None:
    def node(name: str, ready: str = "True", **more: Any) -> dict[str, Any]:
        labels = more.pop("labels", {"openwhisk-role": "invoker"})
        conditions = {"conditions": [{"type": "Ready", "status": ready}]}
        return {"metadata": {"name": name, "labels": labels}, "spec": more, "status": conditions}

    group = "eks.amazonaws.com/nodegroup"
    nodes = [
        node("ready"),
        node("lost", ready="Unknown"),
        node("cordoned", unschedulable=True),
        node("core", labels={"openwhisk-role": "core"}),
        node("unlabelled", labels={group: "invoker-nodes"}),
        node("strange", labels={group: "others"}),
    ]
    found = role(__eks_openwhisk_nodes={"resources": nodes}).value("__eks_openwhisk_free_nodes")
    assert found == ["ready", "unlabelled"]


def test_the_images_of_the_runtimes_are_kept_on_the_invoker_nodes() -> None:
    found = role(eks_openwhisk_image_registry="mirror.example").value("__eks_openwhisk_puller")
    containers = yaml.safe_load(json.dumps(found))["spec"]["template"]["spec"]["containers"]
    assert [container["image"] for container in containers] == ["mirror.example/scusemua/java8action:latest"]


IMAGE = "scusemua/java8action:latest"


@pytest.mark.parametrize(
    ("given", "resolved", "installed", "expected"),
    [
        ({}, "sha256:new", f"{IMAGE}@sha256:old", "sha256:new"),
        ({}, "", f"{IMAGE}@sha256:old", "sha256:old"),
        ({}, "", "scusemua/java8action:other@sha256:old", None),
        ({}, "", IMAGE, None),
        ({"eks_openwhisk_image_digests": {IMAGE: "sha256:own"}}, "sha256:new", IMAGE, "sha256:own"),
        ({"eks_openwhisk_image_check": False}, "", f"{IMAGE}@sha256:old", None),
        ({"eks_openwhisk_image_registry": "mirror.example"}, "", f"mirror.example/{IMAGE}@sha256:old", "sha256:old"),
    ],
)
def test_the_namenode_image_is_pinned_to_its_digest(given, resolved, installed, expected) -> None:
    findings = [{"image": IMAGE, "digest": resolved}, {"image": "nginx:1.21.1", "digest": "sha256:nginx"}]
    found = role(
        __eks_openwhisk_images={"images": findings}, __eks_openwhisk_cluster={"runtime_images": [installed]}, **given
    )
    assert found.value("__eks_openwhisk_image_digests") == ({IMAGE: expected} if expected else {})
    (container,) = found.value("__eks_openwhisk_puller")["spec"]["template"]["spec"]["containers"]
    assert container["image"].endswith(f"@{expected}" if expected else IMAGE)
    assert container.get("imagePullPolicy") == ("IfNotPresent" if expected else None)
    assert ("IfNotPresent" if expected else "Always") in found.value("__eks_openwhisk_values.invoker.options")


@pytest.mark.parametrize("mirror", ["", "mirror.example/"])
def test_the_registry_credentials_reach_every_pod(mirror: str) -> None:
    found = role(
        eks_openwhisk_values={"docker": {"registry": {"name": mirror, "username": "me", "password": 123456}}},
        __eks_openwhisk_images={"images": [{"image": mirror + IMAGE, "digest": "sha256:new"}]},
        __eks_openwhisk_keys={"system": "a", "guest": "b", "database": "c"},
    )
    name = "owdev-private-registry.auth"
    for daemons, image in (
        (found.value("__eks_openwhisk_puller"), f"{IMAGE}@sha256:new"),
        (log_keeper(found.value("__eks_openwhisk_settings"), "", 1, {}), "busybox:latest"),
    ):
        pod = daemons["spec"]["template"]
        assert pod["spec"]["imagePullSecrets"] == [{"name": name}]
        assert pod["spec"]["containers"][0]["image"] == mirror + image
        assert pod["metadata"]["labels"]["release"] == "owdev"
        assert list(daemons["spec"]["selector"]["matchLabels"]) == ["name"], "the released selector is immutable"
    values = found.value("__eks_openwhisk_values")
    assert name in values["invoker"]["options"]
    assert "123456" not in str(values)
    assert found.value("__eks_openwhisk_secret_values.docker.registry") == {"password": "123456"}


def test_etcd_leases_last_as_long_as_openwhisks_default() -> None:
    assert role().value("__eks_openwhisk_values.etcd.leaseTimeout") == 10


def test_invokers_are_restarted_after_controllers_and_schedulers() -> None:
    names = ["owdev-controller-0", "owdev-scheduler-0", "owdev-invoker-0"]
    pods = [{"metadata": {"name": name, "creationTimestamp": "2000-01-01T00:00:00Z"}} for name in reversed(names)]
    assert role(__eks_openwhisk_pods={"resources": pods}).value("__eks_openwhisk_old_pods") == names


def test_a_run_that_skips_the_release_reuses_the_inspected_service() -> None:
    wait = yaml.safe_load((ROOT / "roles/eks_openwhisk/tasks/api_host.yml").read_text(encoding="utf-8"))[0]
    service = {"status": {"loadBalancer": {"ingress": [{"hostname": "balancer"}]}}}
    found = role(__eks_openwhisk_has_cluster=True, __eks_openwhisk_cluster={"services": [service]})
    assert not all(map(found.value, wait["when"]))
