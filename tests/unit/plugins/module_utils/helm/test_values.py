"""Merging of values, and the values of OpenWhisk's chart."""

from __future__ import annotations

import json
from typing import Any

import jsonschema
import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.merging import merged
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.values import contains
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.values import RUNTIMES_FILE, openwhisk_values

from tests.repository import ROOT

PREFIX = "eks_openwhisk_"
CHART = ROOT / "lab/charts/openwhisk"
BALANCER = "service.beta.kubernetes.io/aws-load-balancer-"


def settings(**changes: Any) -> dict[str, Any]:
    """The role's defaults as the filter gets them, for a deployment of the size paper."""
    defaults = yaml.safe_load((ROOT / "roles/eks_openwhisk/defaults/main.yml").read_text(encoding="utf-8"))
    given = {name.removeprefix(PREFIX): value for name, value in defaults.items()}
    found = {"release": "owdev", "namespace": "openwhisk", "api_host_name": "", "certificate_arn": "", "tags": {}}
    paper = {"namenode_memory_mb": 20000, "namenode_millicpus": 3000}
    return given | paper | found | changes


def test_maps_are_merged_and_everything_else_is_replaced() -> None:
    first = {"a": {"b": 1, "c": [1, 2]}, "d": 1}
    assert merged(first, {"a": {"c": [3]}, "d": {"e": None}}) == {"a": {"b": 1, "c": [3]}, "d": {"e": None}}
    assert first == {"a": {"b": 1, "c": [1, 2]}, "d": 1}


def test_what_is_merged_shares_nothing_with_its_layers() -> None:
    layer = {"a": {"b": [1]}}
    merged(layer)["a"]["b"].append(2)
    assert layer == {"a": {"b": [1]}}


@pytest.mark.parametrize(
    ("part", "expected"),
    [({"db": {"wipeAndInit": True}}, True), ({"db": {"wipeAndInit": False}}, False), ({"x": 1}, False), ({}, False)],
)
def test_a_part_is_found_in_values(part: dict[str, Any], expected: bool) -> None:
    assert contains({"db": {"wipeAndInit": True, "size": 1}}, part) is expected


def test_limits_have_the_units_that_the_chart_expects() -> None:
    actions = openwhisk_values(settings())["whisk"]["limits"]["actions"]
    assert actions == {
        "memory": {"min": "128m", "std": "256m", "max": "45000m"},
        "time": {"min": "50ms", "std": "120000ms", "max": "600000ms"},
        "log": {"min": "0m", "std": "15m", "max": "15m"},
        "concurrency": {"min": 1, "std": 1, "max": 100},
    }


def test_the_load_balancer_carries_certificate_tags_and_reach() -> None:
    arn = "arn:aws:iam::123456789012:server-certificate/lambdafs/x"
    ingress = openwhisk_values(settings(certificate_arn=arn, tags={"Project": "LambdaFS", "Cluster": "c"}))
    found = {name.removeprefix(BALANCER): value for name, value in ingress["whisk"]["ingress"]["annotations"].items()}
    assert found == {
        "additional-resource-tags": "Cluster=c,Project=LambdaFS",
        "backend-protocol": "tcp",
        "connection-idle-timeout": "760",
        "internal": "true",
        "ssl-cert": arn,
        "ssl-ports": "https",
    }
    assert ingress["whisk"]["ingress"]["awsSSL"] == "true"


def test_what_the_chart_says_of_another_account_is_taken_away() -> None:
    """Helm merges maps, so what is left out stays as the chart has it."""
    of_chart = yaml.safe_load((CHART / "values.yaml").read_text(encoding="utf-8"))["whisk"]["ingress"]["annotations"]
    written = openwhisk_values(settings(internal=False))["whisk"]["ingress"]["annotations"]
    assert {name: written[name] for name in of_chart} == dict.fromkeys(of_chart)


@pytest.mark.parametrize(
    "changes",
    [{}, {"ingress_type": "NodePort"}, {"scheduler": True}, {"storage_class": "gp3"}, {"certificate_arn": "arn:x"}],
)
def test_the_chart_reads_every_value_that_is_written(changes: dict[str, Any]) -> None:
    schema = json.loads((CHART / "values.schema.json").read_text(encoding="utf-8"))
    jsonschema.validate(yaml.safe_load((CHART / "values.yaml").read_text(encoding="utf-8")), schema)
    jsonschema.validate(openwhisk_values(settings(**changes)), schema)
    with pytest.raises(jsonschema.ValidationError):
        jsonschema.validate({"whisk": {"containerProxy": {}}}, schema)


def test_without_a_scheduler_nothing_claims_a_volume_for_its_etcd() -> None:
    assert [openwhisk_values(settings(scheduler=chosen))["etcd"]["external"] for chosen in (True, False)] == [
        False,
        True,
    ]


def test_settings_of_earlier_releases_are_enough() -> None:
    new = ("pod_start_timeout", "namenode_memory_mb", "namenode_millicpus")
    earlier = {name: value for name, value in settings().items() if name not in new}
    assert openwhisk_values(earlier) == openwhisk_values(settings())


def test_a_node_port_has_no_annotations_and_no_tls_of_aws() -> None:
    ingress = openwhisk_values(settings(ingress_type="NodePort"))["whisk"]["ingress"]
    assert "annotations" not in ingress
    assert ingress["awsSSL"] == "false"
    assert ingress["apiHostName"] == "owdev-nginx.openwhisk.svc.cluster.local"


def test_image_tags_follow_the_last_colon() -> None:
    invoker = openwhisk_values(settings(invoker_image="registry.example:5000/own/invoker:1.2"))["invoker"]
    assert (invoker["imageName"], invoker["imageTag"]) == ("registry.example:5000/own/invoker", "1.2")


def test_a_storage_class_is_named_only_where_one_is_chosen() -> None:
    assert openwhisk_values(settings())["k8s"]["persistence"] == {"enabled": True, "hasDefaultStorageClass": True}
    assert openwhisk_values(settings(storage_class="gp3"))["k8s"]["persistence"] == {
        "enabled": True,
        "hasDefaultStorageClass": False,
        "explicitStorageClass": "gp3",
    }


def test_the_database_is_never_wiped_by_values_that_stay() -> None:
    assert openwhisk_values(settings())["db"]["wipeAndInit"] is False


def test_own_values_win_and_the_rest_stays() -> None:
    values = openwhisk_values(settings(), {"invoker": {"imageTag": "mine"}, "whisk": {"loadbalancer": {"x": 1}}})
    assert values["invoker"]["imageTag"] == "mine"
    assert values["invoker"]["imageName"] == "openwhisk/invoker"
    assert values["whisk"]["loadbalancer"] == {"x": 1}
    assert values["whisk"]["runtimes"] == RUNTIMES_FILE


@pytest.mark.parametrize(("internal", "expected"), [(True, "subnet-3,subnet-4"), (False, "subnet-2")])
def test_the_load_balancer_gets_one_of_the_deployments_subnets_in_each_zone(internal, expected):
    sides = [("elb", "a"), ("elb", "a"), ("internal-elb", "a"), ("internal-elb", "b")]
    subnets = [
        {"id": f"subnet-{number}", "availability_zone": zone, "tags": {f"kubernetes.io/role/{role}": "1"}}
        for number, (role, zone) in enumerate(sides, 1)
    ]
    found = openwhisk_values(settings(internal=internal, subnets=subnets))["whisk"]["ingress"]["annotations"]
    assert found["service.beta.kubernetes.io/aws-load-balancer-subnets"] == expected


def test_the_default_invoker_is_apaches_and_runs_without_the_scheduler():
    values = openwhisk_values(settings())
    assert (values["invoker"]["imageName"], values["scheduler"]["enabled"]) == ("openwhisk/invoker", False)


@pytest.mark.parametrize("component", ["zookeeper", "kafka", "controller", "scheduler"])
def test_probes_tolerate_a_slow_start_and_a_busy_node(component):
    probes = openwhisk_values(settings())["probes"][component]
    # Four JVMs of 45 CPU seconds each, on one physical core
    assert probes["livenessProbe"]["initialDelaySeconds"] > 4 * 45
    assert min(probe["timeoutSeconds"] for probe in probes.values()) >= 10
