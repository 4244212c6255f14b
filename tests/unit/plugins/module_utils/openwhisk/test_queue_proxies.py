"""nginx and HAProxy with the rendered configuration: what they let OpenWhisk run, and what clients get."""

import json
import os
import re
import signal
import socket
import subprocess
from contextlib import contextmanager
from http.client import HTTPConnection
from pathlib import Path
from time import sleep

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.queue_use import queue_outcome
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import by_key, parse
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.client import Access, Client, Pieces, Retryable

from tests.unit.plugins.module_utils.helm.test_values import CHART
from tests.unit.plugins.module_utils.openwhisk.test_queue import render, values_of
from tests.unit.proxies import JSON, RESULT, WEB, Controller, program, proxies

pytestmark = pytest.mark.system

SLOTS = 8
CLOSED = "closed"


@pytest.fixture(scope="module")
def configs(tmp_path_factory):
    objects = by_key(parse(render(tmp_path_factory.mktemp("release"), values_of())))
    nginx, queue = (objects["ConfigMap", f"owdev-{name}"]["data"] for name in ("nginx", "queue"))
    return nginx["nginx.conf"], queue["haproxy.cfg"]


@pytest.fixture
def controller():
    """It refuses connections until it listens."""
    with Controller() as server:
        yield server
        server.is_warm.set()
        server.stop()


@pytest.fixture
def running(tmp_path, configs, controller):
    with proxies(tmp_path, *configs, controller) as found:
        yield found


def send(port, action="namenode1", count=1, method="POST", size=20000):
    connections = [HTTPConnection("127.0.0.1", port, timeout=30) for _ in range(count)]
    for connection in connections:
        connection.request(method, f"{WEB}{action}?blocking=true", "x" * size if method == "POST" else None)
    return connections


def status_of(connection):
    try:
        return connection.getresponse().status
    except ConnectionError:
        return CLOSED


def statuses(connections):
    return set(map(status_of, connections))


def settle(port, controller, action, containers):
    """Wait for the containers, and then for requests that take the same path as any surplus ones."""
    assert poll(lambda: controller.containers.count(action) >= containers, bool, 30, 0.01)
    for _ in range(10):
        assert statuses(send(port, action, method="OPTIONS")) == {200}


def counters(running):
    """As the module _openwhisk_benchmark returns them."""
    connection = HTTPConnection("127.0.0.1", running.queue_port, timeout=30)
    connection.request("GET", "/counters")
    return {"queues": {"nginx": json.load(connection.getresponse())}}


def stays_unanswered(connection, seconds):
    connection.sock.settimeout(seconds)
    with pytest.raises(TimeoutError):
        connection.sock.recv(1)
    connection.sock.settimeout(30)


def await_refusals(running, count):
    """Wait until OpenWhisk has refused so many further attempts."""
    expected = counters(running)["queues"]["nginx"]["refused"] + count
    assert poll(lambda: counters(running)["queues"]["nginx"]["refused"] >= expected, bool, 30, 0.02)


@contextmanager
def paused(process):
    """As on a node whose CPUs are busy."""
    process.send_signal(signal.SIGSTOP)
    os.waitpid(process.pid, os.WUNTRACED)
    try:
        yield
    finally:
        process.send_signal(signal.SIGCONT)


def leave(connections):
    """Return once nginx has noticed, which then closes both of a request's connections."""
    for connection in connections:
        connection.sock.shutdown(socket.SHUT_WR)
    assert statuses(connections) == {CLOSED}


@pytest.mark.parametrize("name", ["haproxy", "nginx"])
def test_the_tested_series_is_the_one_that_users_get(name):
    chart = yaml.safe_load((CHART / "values.yaml").read_text())
    tag = {"haproxy": values_of()["lambdafsQueue"], "nginx": chart["nginx"]}[name]["imageTag"]
    printed = subprocess.check_output([*program(name), "-v"], stderr=subprocess.STDOUT, text=True)
    assert re.findall(r"\d+\.\d+", printed)[0] == tag.rpartition(".")[0]


@pytest.mark.parametrize(("has_queue", "containers"), [(True, (2, 3)), (False, (10, 10))])
def test_a_cold_burst_starts_no_more_than_the_limit_and_loses_no_request(
    tmp_path, configs, controller, has_queue, containers
):
    nginx, haproxy = configs
    controller.listen()
    with proxies(tmp_path, nginx if has_queue else nginx.replace(WEB, "/elsewhere/"), haproxy, controller) as running:
        waiting = send(running.port, "namenode1", 40) + send(running.port, "namenode10.json", 40)
        settle(running.port, controller, "namenode1", containers[0])
        settle(running.port, controller, "namenode10", containers[1])
        controller.is_warm.set()
        assert statuses(waiting) == {200}
    assert (controller.containers.count("namenode1"), controller.containers.count("namenode10")) == containers


@pytest.mark.parametrize("keeps_slot", [True, False])
def test_a_client_that_leaves_does_not_free_its_slot(tmp_path, configs, controller, keeps_slot):
    nginx, haproxy = configs
    controller.listen()
    with proxies(
        tmp_path, nginx, haproxy if keeps_slot else haproxy.replace("no option", "option"), controller
    ) as running:
        leaving = send(running.port, count=SLOTS)
        settle(running.port, controller, "namenode1", 2)
        for connection in leaving:
            connection.close()
        waiting = send(running.port, count=SLOTS)
        settle(running.port, controller, "namenode1", 2 if keeps_slot else 3)
        stays_unanswered(waiting[0], 0.3)
        controller.is_warm.set()
        assert statuses(waiting) == {200}
    assert (len(controller.containers) == 2) is keeps_slot


@pytest.mark.parametrize("size", [2000, 60000])
def test_no_waiting_request_runs_after_clients_have_timed_out_in_order(running, controller, size):
    """The first to leave are those whose requests run, so each timeout admits the next waiting request."""
    controller.listen()
    before = counters(running)
    leaving = send(running.port, count=SLOTS)
    settle(running.port, controller, "namenode1", 2)
    leaving += send(running.port, count=40, size=size)
    settle(running.port, controller, "namenode1", 2)
    for connection in leaving:
        connection.close()
        sleep(0.005)
    (last,) = send(running.port, size=size)
    stays_unanswered(last, 0.4)
    controller.is_warm.set()
    assert status_of(last) == 200
    assert len(controller.invocations) == SLOTS + 1
    answered = poll(lambda: counters(running), lambda now: now["queues"]["nginx"]["answered"] > SLOTS, 30, 0.01)
    outcome = queue_outcome(before, answered)
    assert (outcome["problems"], outcome["queue"]["requests"], outcome["queue"]["dropped"]) == ([], SLOTS + 41, 40)
    assert 390 < outcome["queue"]["wait_mean_ms"] * (SLOTS + 1) < 30000
    assert outcome["queue"]["waited_percent"] > 0


def test_no_request_runs_whose_client_left_just_before_a_slot_became_free(running, controller):
    """HAProxy learns of both at the same time."""
    controller.listen()
    admitted = send(running.port, count=SLOTS)
    settle(running.port, controller, "namenode1", 2)
    leave(admitted)
    waiting = send(running.port, count=2 * SLOTS)
    settle(running.port, controller, "namenode1", 2)
    with paused(running.queue):
        leave(waiting)
        controller.is_warm.set()
        assert poll(lambda: len(controller.answered), SLOTS.__eq__, 30, 0.01) == SLOTS
    assert statuses(send(running.port, count=SLOTS)) == {200}
    assert len(controller.invocations) == 2 * SLOTS


def test_abandoned_requests_do_not_pile_up_behind_full_slots(running, controller):
    def descriptors():
        return len(list(Path(f"/proc/{running.queue.pid}/fd").iterdir()))

    controller.listen()
    admitted = send(running.port, count=SLOTS)
    settle(running.port, controller, "namenode1", 2)
    before = descriptors()
    waiting = send(running.port, count=100)
    assert poll(lambda: descriptors() >= before + len(waiting), bool, 30, 0.01)
    leave(waiting + admitted)
    assert poll(lambda: descriptors() <= before, bool, 30, 0.01)


@pytest.mark.parametrize("refusal", [0, 503])
def test_no_request_runs_whose_client_left_while_the_node_was_busy(running, controller, refusal):
    """The slots are full, or the controller refuses. HAProxy forgets a close that coincides with a retry."""
    controller.listen()
    controller.refusal = refusal
    leaving = send(running.port, count=120, size=2000)
    assert poll(lambda: len(controller.invocations + controller.refused) >= SLOTS, bool, 30, 0.01)
    for connection in leaving:
        with paused(running.queue):
            leave([connection])
            sleep(0.012)
        sleep(0.0002)
    # Wait for the refusal of requests that were sent while their clients waited
    poll(lambda: counters(running)["queues"]["nginx"]["open"] <= len(controller.invocations), bool, 5, 0.01)
    before = len(controller.invocations)
    controller.refusal = 0
    controller.is_warm.set()
    assert statuses(send(running.port, count=SLOTS)) == {200}
    assert len(controller.invocations) == before + SLOTS


@pytest.mark.parametrize("refusal", [None, 404, 429, 503])
def test_a_request_that_did_not_run_is_held_for_as_long_as_its_client_waits(running, controller, refusal):
    """The controller is down, has no database, throttles, or has no healthy invoker."""
    controller.is_warm.set()
    controller.refusal, before = refusal, counters(running)
    if refusal:
        controller.listen()
    leaving, waiting = send(running.port, count=4), send(running.port, count=36)
    await_refusals(running, 2)
    leave(leaving)
    await_refusals(running, SLOTS + 1)
    stays_unanswered(waiting[0], 0.01)
    controller.refusal = 0
    if not refusal:
        controller.listen()
    assert statuses(waiting) == {200}
    assert len(controller.invocations) == len(waiting)
    assert "outage" in queue_outcome(before, counters(running))["problems"][0]
    if refusal:
        seconds = controller.refused[-1] - controller.refused[0]
        assert 1 < len(controller.refused) <= SLOTS * (2 + 10 * seconds) + len(leaving)


def test_a_request_that_may_have_run_is_not_repeated_and_gets_no_status(running, controller):
    failures = {
        "the controller has ended": (0, {}),
        "the invoker has lost the request": (202, RESULT),
        "the NameNode has ended": (400, RESULT),
        "Kafka has failed": (500, JSON),
        "the action has returned this status": (503, RESULT),
        "Akka has given up": (503, {"Content-Type": "text/plain"}),
        "the action has returned the status of a held request": (425, RESULT),
        "the controller has closed a connection that was in use before": (0, {}),
    }
    controller.listen()
    controller.is_warm.set()
    for cause, controller.failure in failures.items():
        controller.invocations.clear()
        before = counters(running)
        assert (statuses(send(running.port)), controller.invocations) == ({CLOSED}, ["namenode1"]), cause
        assert queue_outcome(before, counters(running))["problems"], cause


@pytest.mark.parametrize(("number", "finished"), [(signal.SIGKILL, CLOSED), (signal.SIGUSR1, 200)])
def test_a_queue_that_stops_closes_the_waiting_connections(running, controller, number, finished):
    """HAProxy's image stops with SIGUSR1."""
    controller.listen()
    admitted = send(running.port, count=SLOTS)
    settle(running.port, controller, "namenode1", 2)
    waiting = send(running.port, count=4)
    settle(running.port, controller, "namenode1", 2)
    running.queue.send_signal(number)
    assert poll(lambda: statuses(send(running.port, method="OPTIONS")), {CLOSED}.__eq__, 30, 0.01) == {CLOSED}
    controller.is_warm.set()
    assert (statuses(admitted), statuses(waiting)) == ({finished}, {CLOSED})
    assert len(controller.invocations) == SLOTS


def test_other_actions_and_the_collections_own_client_get_openwhisks_status(running, controller):
    controller.listen()
    controller.is_warm.set()
    before = counters(running)
    client = Client(Access(f"127.0.0.1:{running.port}", False, "", None, 30))
    for controller.refusal, controller.failure, status in ((503, None, 503), (0, (502, RESULT), 502)):
        assert statuses(send(running.port, "mine")) == {status}
        with pytest.raises(Retryable, match=f"HTTP {status}"):
            client.request("POST", f"{WEB}namenode1", body=Pieces([b"{}"]), authorized=False)
    controller.refusal = 404
    assert statuses(send(running.port, method="OPTIONS")) == {404}
    assert queue_outcome(before, counters(running))["problems"] == []


def test_nginx_serves_the_controller_but_not_the_api_gateway(running, controller):
    def status(path):
        connection = HTTPConnection("127.0.0.1", running.port, timeout=30)
        connection.request("OPTIONS", path)
        return status_of(connection)

    controller.listen()
    assert set(map(status, ("/v2/tenant/apis", "/v1/health-check", "/api/tenant/path"))) == {404}
    assert set(map(status, ("/", "/api/v1/namespaces", "/api/v1/web/guest/default/mine"))) == {200}


def test_only_failed_or_slow_requests_are_logged_with_openwhisks_status(tmp_path, running, controller):
    controller.is_warm.set()
    (slow,) = send(running.port)
    stays_unanswered(slow, 2.1)
    controller.listen()
    assert statuses([slow, *send(running.port, "namenode10")]) == {200}
    controller.failure = 400, RESULT
    assert statuses(send(running.port, "namenode10.json")) == {CLOSED}
    log = tmp_path / "queue.log"
    lines = poll(
        lambda: re.findall(r"{(\d{3})} .*default/([\w.]+)", log.read_text()), lambda found: found[1:], 30, 0.01
    )
    assert lines == [("200", "namenode1"), ("400", "namenode10.json")]
