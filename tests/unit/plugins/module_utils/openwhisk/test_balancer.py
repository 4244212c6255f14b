from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import Replacement, replacements
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.balancer import scheme_problem, source_ranges

INTERNAL = {"service.beta.kubernetes.io/aws-load-balancer-internal": "true"}
HOST = f"a{'0f' * 15}1-1234567890.us-east-1.elb.amazonaws.com"
RESOURCES: dict[str, list[dict[str, Any]]] = {
    "instances": [
        {"tags": {"Component": "PrimaryLambdaFSClientVM"}, "public_ip_address": "192.0.2.1"},
        {"tags": {"Component": "LambdaFSClientVM"}},
        {"tags": {"Component": "ZooKeeperVM"}, "public_ip_address": "192.0.2.3"},
    ],
    "elastic_ips": [{"public_ip": "192.0.2.9"}],
    "security_groups": [
        {"ip_permissions": [{"ip_ranges": []}, {"from_port": 22, "ip_ranges": [{"cidr_ip": "198.51.100.7/32"}]}]}
    ],
}


@pytest.mark.parametrize(
    ("host", "annotations", "words"),
    [
        (HOST, INTERNAL, "is internet-facing, expected internal"),
        (f"internal-{HOST}", {}, "is internal, expected internet-facing"),
        (f"internal-{HOST}", INTERNAL, ""),
        (HOST, dict.fromkeys(INTERNAL), ""),
        ("k8s-openwhis-0123456789.elb.us-east-1.amazonaws.com", INTERNAL, ""),
    ],
)
def test_the_live_scheme_is_compared_with_the_values(host: str, annotations: dict[str, Any], words: str) -> None:
    service = {"status": {"loadBalancer": {"ingress": [{"hostname": host}]}}}
    problem = scheme_problem([service], {"type": "LoadBalancer", "annotations": annotations})
    assert words in problem
    assert bool(problem) is bool(words)


def test_a_service_that_an_interrupted_run_deleted_is_missed() -> None:
    assert "is missing" in scheme_problem([], {"type": "LoadBalancer"})


def test_only_another_scheme_replaces_a_service() -> None:
    def manifest(annotations: dict[str, str]) -> str:
        metadata = {"name": "api", "annotations": annotations}
        return json.dumps({"kind": "Service", "metadata": metadata, "spec": {"type": "LoadBalancer"}})

    replaced = [Replacement("Service", "api", keep_pods=False)]
    assert replacements(manifest({}), manifest(INTERNAL)) == replacements(manifest(INTERNAL), manifest({})) == replaced
    assert replacements(manifest(INTERNAL), manifest(INTERNAL | {"other": "1"})) == []


def test_named_ranges_take_the_place_of_the_operators() -> None:
    assert source_ranges(RESOURCES, []) == ["192.0.2.1/32", "192.0.2.9/32", "198.51.100.7/32"]
    assert source_ranges(RESOURCES, ["203.0.113.5"]) == ["192.0.2.1/32", "192.0.2.9/32", "203.0.113.5/32"]


def test_an_internal_load_balancer_admits_the_deployments_subnets_and_named_ranges() -> None:
    resources = {**RESOURCES, "subnets": [{"cidr_block": f"10.0.{third}.0/20"} for third in (0, 16, 128)]}
    assert source_ranges(resources, [], internal=True) == ["10.0.0.0/19", "10.0.128.0/20"]
    assert source_ranges(resources, ["10.1.0.5"], internal=True)[2:] == ["10.1.0.5/32"]
    assert source_ranges({}, ["10.1.0.5"], internal=True) == [], "the unknown nodes would be locked out"


def test_no_ranges_admit_nobody() -> None:
    assert source_ranges({}, []) == ["127.0.0.1/32"]


@pytest.mark.parametrize("text", ["office", "203.0.113.5/24", "2001:db8::/32"])
def test_what_is_no_range_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match="eks_openwhisk_source_cidrs has"):
        source_ranges({}, [text])
