"""The queue in the rendered chart, and what it lets OpenWhisk start."""

import json
import re
import shutil
import subprocess
from http.client import HTTPConnection

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm._sidecar import add_queue
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.chart import with_images
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.images import Source, images_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import by_key, parse
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._scaling import live_queue
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.values import openwhisk_values
from ansible_collections.lambdafs.cluster.plugins.module_utils.polling import poll

from tests.unit.plugins.module_utils.helm.test_values import BALANCER, CHART, settings
from tests.unit.proxies import CONCURRENCY, WEB, Controller, proxies

QUEUE = {"concurrency": CONCURRENCY, "limits": {"namenode1": 2, "namenode10": 3}}
RENAME_SECONDS = 720


def values_of(own=None, **changes):
    return openwhisk_values(settings(**{"queue": QUEUE, **changes}), own)


def render(directory, values, source=None):
    chart = shutil.copytree(CHART, directory / "chart")
    assert add_queue(chart, values)
    values = with_images(
        chart, [], values | {"whisk": values["whisk"] | {"runtimes": "runtimes.json"}}, source or Source()
    )
    command = ["helm", "template", "owdev", chart, "--namespace=openwhisk", "--values=-"]
    return subprocess.run(command, input=json.dumps(values), stdout=subprocess.PIPE, text=True, check=True).stdout


def nginx_of(manifest):
    return by_key(parse(manifest))["Deployment", "owdev-nginx"]


@pytest.fixture(scope="module")
def configs(tmp_path_factory):
    objects = by_key(parse(render(tmp_path_factory.mktemp("release"), values_of())))
    nginx, queue = (objects["ConfigMap", f"owdev-{name}"]["data"] for name in ("nginx", "queue"))
    return nginx["nginx.conf"], queue["haproxy.cfg"]


@pytest.fixture
def controller():
    with Controller() as server:
        yield server
        server.is_warm.set()
        server.shutdown()


def send(port, action, count=1, method="POST", size=20000):
    connections = [HTTPConnection("127.0.0.1", port, timeout=30) for _ in range(count)]
    for connection in connections:
        connection.request(method, f"{WEB}{action}?blocking=true", "x" * size if method == "POST" else None)
    return connections


def statuses(connections):
    return {connection.getresponse().status for connection in connections}


def settle(port, controller, action, containers):
    """Wait for the containers, and then for requests that take the same path as any surplus ones."""
    assert poll(lambda: controller.containers.count(action) >= containers, bool, 30, 0.01)
    for _ in range(10):
        assert statuses(send(port, action, method="OPTIONS")) == {200}


@pytest.mark.system
@pytest.mark.parametrize(("has_queue", "containers"), [(True, (2, 3)), (False, (10, 10))])
def test_a_cold_burst_starts_no_more_than_the_limit_and_loses_no_request(
    tmp_path, configs, controller, has_queue, containers
):
    nginx, haproxy = configs
    controller.listen()
    with proxies(tmp_path, nginx if has_queue else nginx.replace(WEB, "/elsewhere/"), haproxy, controller) as port:
        waiting = send(port, "namenode1", 40) + send(port, "namenode10.json", 40)
        settle(port, controller, "namenode1", containers[0])
        settle(port, controller, "namenode10", containers[1])
        controller.is_warm.set()
        assert statuses(waiting) == {200}
    assert (controller.containers.count("namenode1"), controller.containers.count("namenode10")) == containers


@pytest.mark.system
@pytest.mark.parametrize("keeps_slot", [True, False])
def test_a_client_that_leaves_does_not_free_its_slot(tmp_path, configs, controller, keeps_slot):
    nginx, haproxy = configs
    controller.listen()
    with proxies(
        tmp_path, nginx, haproxy if keeps_slot else haproxy.replace("no option", "option"), controller
    ) as port:
        leaving = send(port, "namenode1", 8)
        settle(port, controller, "namenode1", 2)
        for connection in leaving:
            connection.close()
        waiting = send(port, "namenode1", 8)
        settle(port, controller, "namenode1", 2 if keeps_slot else 3)
        controller.is_warm.set()
        assert statuses(waiting) == {200}
    assert (len(controller.containers) == 2) is keeps_slot


@pytest.mark.system
@pytest.mark.parametrize("drops", [True, False])
def test_a_waiting_request_whose_client_has_left_is_dropped(tmp_path, configs, controller, drops):
    """λFS's clients repeat a request after 20 s, so those that they have left would delay every later one."""
    nginx, haproxy = configs
    controller.listen()
    with proxies(
        tmp_path, nginx, haproxy if drops else haproxy.replace("  option abortonclose", ""), controller
    ) as port:
        running = send(port, "namenode1", 8)
        settle(port, controller, "namenode1", 2)
        leaving = send(port, "namenode1", 30, size=2000)
        settle(port, controller, "namenode1", 2)
        for connection in leaving:
            connection.close()
        settle(port, controller, "namenode1", 2)
        last = send(port, "namenode1")
        controller.is_warm.set()
        assert statuses(running + last) == {200}
        assert (len(controller.invocations) == 9) is drops


@pytest.mark.system
def test_requests_wait_for_the_controller_and_only_failed_or_slow_ones_are_logged(tmp_path, configs, controller):
    controller.is_warm.set()
    log = tmp_path / "queue.log"
    with proxies(tmp_path, *configs, controller) as port:
        (early,) = send(port, "namenode1")
        early.sock.settimeout(2.1)
        with pytest.raises(TimeoutError):
            early.sock.recv(1)
        early.sock.settimeout(30)
        controller.listen()
        assert [statuses(one) for one in ([early], send(port, "namenode10"), send(port, "broken"))] == [
            {200},
            {200},
            {502},
        ]
        logged = poll(lambda: re.findall(r"default/(\w+)", log.read_text()), lambda found: len(found) > 1, 30, 0.01)
    assert sorted(logged) == ["broken", "namenode1"]


def test_no_proxy_gives_up_on_a_request_before_its_client_or_the_controller():
    values = values_of(namenode_timeout_ms=30000)
    queue, options = values["lambdafsQueue"], values["controller"]["options"]
    held = re.findall(r"(?:timeout (?:client|queue|server)|retries|_timeout) (\d+)", queue["haproxy"] + queue["nginx"])
    held.append(values["whisk"]["ingress"]["annotations"][f"{BALANCER}connection-idle-timeout"])
    assert len(held) == 8 and min(map(int, held)) > RENAME_SECONDS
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
    assert re.findall(r"maxconn (\d+)", values_of(nginx_replicas=3)["lambdafsQueue"]["haproxy"]) == ["2", "2", "4", "4"]


@pytest.mark.system
@pytest.mark.parametrize("ingress_type", ["LoadBalancer", "NodePort"])
def test_the_release_shows_its_limits_and_a_change_replaces_the_pod(tmp_path, ingress_type):
    before = nginx_of(render(tmp_path / "a", values_of(ingress_type=ingress_type)))
    after = nginx_of(render(tmp_path / "b", values_of(ingress_type=ingress_type, namenode_timeout_ms=1000)))
    assert live_queue(before) == live_queue(after) == QUEUE
    assert before["spec"]["template"] != after["spec"]["template"]
    assert before["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"] == 1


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
