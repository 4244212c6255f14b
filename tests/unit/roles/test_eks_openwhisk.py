"""The values that the role eks_openwhisk derives from its settings."""

from __future__ import annotations

import json
from typing import Any

import jsonschema
import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.log_keeper import log_keeper
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.release_values import (
    first_values,
    secret_values,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.role_checks import mounts_secret

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

KEYS = {"system": "a", "guest": "b", "database": "c"}
TEMPLATE = "-Dwhisk.kubernetes.pod-template="


def role(**given: Any) -> Roles:
    settings: dict[str, Any] = {"groups": {}, "__lambdafs_tags": {"Cluster": "c"}, "__eks_openwhisk_iam": {}}
    return Roles("settings", "eks_openwhisk", **{**settings, **given})


def test_the_chart_takes_every_value_of_the_role() -> None:
    schema = json.loads((ROOT / "lab/charts/openwhisk/values.schema.json").read_text(encoding="utf-8"))
    found = role(_eks_openwhisk_capacity={"pool_memory_mb": 266666})
    for values in (found.value("__eks_openwhisk_values"), secret_values(KEYS, ""), first_values({})):
        jsonschema.validate(values, schema)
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


@pytest.mark.parametrize(
    ("database", "is_wiped"),
    [
        (None, True),
        ({"external": True}, False),
        ({"wipeAndInit": True}, True),
        ({"wipeAndInit": True, "external": True}, True),
    ],
)
def test_only_the_first_revision_wipes_a_database_and_an_external_one_on_request(database, is_wiped) -> None:
    assert first_values({"db": database}) == ({"db": {"wipeAndInit": True}} if is_wiped else {})
    assert role(eks_openwhisk_values={"db": database}).value("__eks_openwhisk_values.db.wipeAndInit") is False


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({}, 50),
        ({"eks_openwhisk_concurrency_limits": {"max": "20"}}, 20),
        ({"eks_openwhisk_namenode_concurrency": "7"}, 7),
        ({"eks_openwhisk_namenode_concurrency": 7, "__eks_openwhisk_cluster": {"queue": {"concurrency": 3}}}, 3),
        ({"_eks_openwhisk_release": {"has_queue": True}}, 4),
    ],
)
def test_actions_have_the_concurrency_of_the_installed_queue(given, expected) -> None:
    assert role(_eks_openwhisk_capacity={"concurrency": 4}, **given).value("__eks_openwhisk_concurrency") == expected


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
UPGRADE = {"__lambdafs_scope": {"playbook": "upgrade"}}


@pytest.mark.parametrize(
    ("given", "resolved", "installed", "expected"),
    [
        ({}, "sha256:new", f"{IMAGE}@sha256:old", "sha256:old"),
        ({"__lambdafs_scope": {"playbook": "site"}}, "sha256:new", f"{IMAGE}@sha256:old", "sha256:old"),
        (UPGRADE, "sha256:new", f"{IMAGE}@sha256:old", "sha256:new"),
        (UPGRADE, "", f"{IMAGE}@sha256:old", "sha256:old"),
        ({}, "sha256:new", IMAGE, "sha256:new"),
        ({}, "sha256:new", "scusemua/java8action:other@sha256:old", "sha256:new"),
        ({}, "", f"{IMAGE}@sha256:old", "sha256:old"),
        ({}, "", "scusemua/java8action:other@sha256:old", None),
        ({}, "", IMAGE, None),
        ({"eks_openwhisk_image_digests": {IMAGE: "sha256:own"}}, "sha256:new", IMAGE, "sha256:own"),
        ({"eks_openwhisk_image_check": False}, "", f"{IMAGE}@sha256:old", "sha256:old"),
        (UPGRADE | {"eks_openwhisk_image_check": False}, "", f"{IMAGE}@sha256:old", None),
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


@pytest.mark.parametrize(
    ("given", "resolved", "expected"),
    [({}, "sha256:new", [IMAGE]), ({}, "sha256:old", []), ({"eks_openwhisk_image_digests": {IMAGE: "own"}}, "new", [])],
)
def test_a_tag_that_has_moved_is_reported(given, resolved, expected) -> None:
    found = role(
        __eks_openwhisk_images={"images": [{"image": IMAGE, "digest": resolved}]},
        __eks_openwhisk_cluster={"runtime_images": [f"{IMAGE}@sha256:old"]},
        **given,
    )
    assert found.value("__eks_openwhisk_moved_images") == expected


@pytest.mark.parametrize("mirror", ["", "mirror.example/"])
def test_the_registry_credentials_reach_every_pod(mirror: str) -> None:
    found = role(
        eks_openwhisk_values={"docker": {"registry": {"name": mirror, "username": "me", "password": 123456}}},
        __eks_openwhisk_images={"images": [{"image": mirror + IMAGE, "digest": "sha256:new"}]},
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
    secret = secret_values(KEYS, found.value("__eks_openwhisk_registry_password"))
    assert secret["docker"]["registry"] == {"password": "123456"}


def test_etcd_leases_last_as_long_as_openwhisks_default() -> None:
    assert role().value("__eks_openwhisk_values.etcd.leaseTimeout") == 10


def test_a_run_that_skips_the_release_reuses_the_inspected_service() -> None:
    (wait,) = yaml.safe_load((ROOT / "roles/eks_openwhisk/tasks/api_host.yml").read_text(encoding="utf-8"))[0]["block"]
    service = {"status": {"loadBalancer": {"ingress": [{"hostname": "balancer"}]}}}
    found = role(__eks_openwhisk_has_cluster=True, __eks_openwhisk_cluster={"services": [service]})
    assert not all(map(found.value, wait["when"]))


def test_a_restart_of_the_namenodes_waits_for_invokers_that_this_run_has_replaced() -> None:
    tasks = ROOT / "roles/eks_openwhisk/tasks"
    last = yaml.safe_load((tasks / "restart_namenodes.yml").read_text(encoding="utf-8"))[-1]
    replaced = yaml.safe_load((tasks / "restart_pod.yml").read_text(encoding="utf-8"))[1]["block"][0]["register"]
    assert last["ansible.builtin.include_tasks"] == "test_action.yml"
    assert [role(**given).value(last["when"]) for given in ({}, {replaced: {}})] == [False, True]


@pytest.mark.parametrize(
    ("given", "line"),
    [([], ""), (None, ""), (["-Xss1m", "-Da=b,c"], "-Xss1m -Da=b,c"), (" -Da -Db=c,d", "-Da -Db=c,d")],
)
def test_the_jvm_options_are_one_line_in_the_secret_that_action_pods_read(given: object, line: str) -> None:
    settings = role(eks_openwhisk_namenode_jvm_options=given)
    assert settings.value("__eks_openwhisk_jvm_options") == line
    assert settings.value("__eks_openwhisk_environment") in settings.value("__eks_openwhisk_values.invoker.options")
