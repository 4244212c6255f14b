"""nginx and HAProxy in front of a controller that checks the NameNodes' key."""

from http.client import HTTPConnection

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.client import Access, Client, Pieces, Refused
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.deployment import key_annotations

from lab.openwhisk import web
from lab.openwhisk.request import Request
from tests.unit.plugins.module_utils.openwhisk import test_queue_proxies
from tests.unit.plugins.module_utils.openwhisk.test_queue_proxies import CLOSED, status_of
from tests.unit.proxies import JSON, WEB

pytestmark = pytest.mark.system
configs, controller, running = test_queue_proxies.configs, test_queue_proxies.controller, test_queue_proxies.running

KEY = "id:right"
HEADER = "X-Require-Whisk-Auth"


@pytest.fixture
def seen(controller):
    """The headers of the requests that reach the controller."""
    found = []

    class Handler(controller.RequestHandlerClass):
        def do_POST(self):  # noqa: N802 - the name that http.server calls
            found.append(self.headers)
            if self.headers[HEADER] in key_annotations(KEY).values():
                super().do_POST()
            else:
                self.rfile.read(int(self.headers["Content-Length"]))
                self._respond(401, JSON)

    controller.RequestHandlerClass = Handler
    controller.is_warm.set()
    controller.listen()
    return found


def post(port, headers, action="namenode1"):
    connection = HTTPConnection("127.0.0.1", port, timeout=30)
    connection.request("POST", f"{WEB}{action}?blocking=true", "{}", headers)
    return status_of(connection)


def test_only_the_key_runs_a_request_and_a_refusal_is_no_status(running, controller, seen):
    given = [{}, {"Authorization": "Basic id:wrong"}, {"Authorization": f"Basic {KEY}"}]
    assert [post(running.port, headers) for headers in given] == [CLOSED, CLOSED, 200]
    assert controller.invocations == ["namenode1"]
    assert [headers["Authorization"] for headers in seen] == [None] * 3, "a refused request is not repeated"


@pytest.mark.parametrize("header", ["Authorization", HEADER])
def test_the_key_is_not_among_the_arguments_of_a_namenode(running, seen, header):
    assert post(running.port, {header: f"Basic {KEY}"}) == 200
    (headers,) = seen
    assert KEY not in str(web.platform_parameters(Request("POST", [], {}, headers, 0, bytearray), ""))


def test_a_probe_sends_the_key_and_sees_a_refusal(running, seen):
    def invoke(key):
        client = Client(Access(f"127.0.0.1:{running.port}", False, "", None, 30, key))
        return client.request("POST", f"{WEB}namenode1", body=Pieces([b"{}"]), authorized=False).status

    assert invoke(KEY) == 200
    with pytest.raises(Refused, match="401"):
        invoke("id:wrong")


def test_another_web_action_keeps_its_headers(running, seen):
    given = {"Authorization": "Basic mine", HEADER: "own"}
    assert post(running.port, given, "other") == 401
    assert {name: seen[0][name] for name in given} == given
