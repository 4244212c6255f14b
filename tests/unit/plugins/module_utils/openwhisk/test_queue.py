"""The queue in the rendered chart."""

import json
import re
import shutil
import subprocess

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.chart import with_images
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.gateway_routes import close_gateway_routes
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.images import Source, images_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import by_key, parse
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.sidecar import add_queue
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.scaling import live_queue
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.values import openwhisk_values

from tests.unit.plugins.module_utils.helm.test_values import BALANCER, CHART, settings
from tests.unit.proxies import CONCURRENCY

QUEUE = {"concurrency": CONCURRENCY, "limits": {"namenode1": 2, "namenode10": 3}}
RENAME_SECONDS = 720


def values_of(own=None, **changes):
    return openwhisk_values(settings(**{"queue": QUEUE, **changes}), own)


def render(directory, values, source=None):
    chart = shutil.copytree(CHART, directory / "chart")
    assert add_queue(chart, values)
    close_gateway_routes(chart)
    values = with_images(
        chart, [], values | {"whisk": values["whisk"] | {"runtimes": "runtimes.json"}}, source or Source()
    )
    command = ["helm", "template", "owdev", chart, "--namespace=openwhisk", "--values=-"]
    return subprocess.run(command, input=json.dumps(values), stdout=subprocess.PIPE, text=True, check=True).stdout


def nginx_of(manifest):
    return by_key(parse(manifest))["Deployment", "owdev-nginx"]


def test_no_proxy_gives_up_on_a_request_before_its_client_or_the_controller():
    values = values_of(namenode_timeout_ms=30000)
    queue, options = values["lambdafsQueue"], values["controller"]["options"]
    held = re.findall(
        r"(?:timeout (?:client|queue|server)|retries|_timeout) ([1-9]\d*)", queue["haproxy"] + queue["nginx"]
    )
    held.append(values["whisk"]["ingress"]["annotations"][f"{BALANCER}connection-idle-timeout"])
    assert len(held) == 9 and min(map(int, held)) > RENAME_SECONDS
    # The controller's wait, Akka's two timeouts, and that of nginx for other invocations
    waits = [*map(int, re.findall(r"=(\d+)s", options)), int(queue["readTimeout"].rstrip("s"))]
    assert len(waits) == 4 and waits == sorted(set(waits)) and waits[0] > 2 * 30 + 60


def test_each_kafka_consumer_of_the_controller_has_a_thread():
    (threads,) = re.findall(r"kafka-dispatcher\S+size-min=(\d+)", values_of()["controller"]["options"])
    assert int(threads) > len(("completed", "health", "cacheInvalidation"))


def test_own_controller_options_keep_the_wait_and_come_last():
    options = values_of({"controller": {"options": "-Dmine=1"}})["controller"]["options"]
    assert "max-wait-for-blocking-activation" in options and options.endswith(" -Dmine=1")


def test_several_nginx_pods_share_the_slots():
    config = values_of(nginx_replicas=3)["lambdafsQueue"]["haproxy"]
    assert re.findall(r"server .* maxconn (\d+)", config) == ["2", "4"]


@pytest.mark.system
@pytest.mark.parametrize("ingress_type", ["LoadBalancer", "NodePort"])
def test_the_release_shows_its_limits_and_a_change_replaces_the_pod(tmp_path, ingress_type):
    before = nginx_of(render(tmp_path / "a", values_of(ingress_type=ingress_type)))
    after = nginx_of(render(tmp_path / "b", values_of(ingress_type=ingress_type, namenode_timeout_ms=1000)))
    assert live_queue(before) == live_queue(after) == QUEUE
    assert before["spec"]["template"] != after["spec"]["template"]


@pytest.mark.system
@pytest.mark.parametrize(("replicas", "kind"), [(1, "Recreate"), (2, "RollingUpdate")])
def test_helm_waits_for_a_new_pod_that_needs_the_node_of_an_old_one(tmp_path, replicas, kind):
    """Helm waits for all replicas but maxUnavailable."""
    strategy = nginx_of(render(tmp_path, values_of(nginx_replicas=replicas)))["spec"]["strategy"]
    assert (strategy["type"], replicas - strategy.get("rollingUpdate", {}).get("maxUnavailable", 0)) == (kind, 1)


@pytest.mark.system
@pytest.mark.parametrize(
    ("own", "source", "expected"),
    [
        ({}, Source(), r"haproxy:\d+\.\d+\.\d+"),
        (
            {"lambdafsQueue": {"imageName": "mine", "imageTag": "1"}},
            Source(digests={"mine:1": "sha256:a"}),
            "mine:1@sha256:a",
        ),
        ({}, Source("mirror.example/a"), r"mirror.example/a/library/haproxy:.*"),
    ],
)
def test_the_image_is_checked_and_replaced_like_the_others(tmp_path, own, source, expected):
    images = images_of(render(tmp_path, values_of(own), source), frozenset())
    assert len([image for image in images if re.fullmatch(expected, image)]) == 1


def test_a_chart_without_nginx_and_values_without_a_queue_stay_unchanged(tmp_path):
    chart = shutil.copytree(CHART, tmp_path / "chart")
    assert not add_queue(chart, values_of(queue=None))
    (chart / "templates/nginx.yaml").unlink()
    assert not add_queue(chart, values_of())
    assert not list(chart.glob("templates/added-*"))
