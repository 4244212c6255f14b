"""The OpenWhisk modules and the official JavaScript client against the fake API server, or against another OpenWhisk.

`tests/openwhisk/target.py` names the environment variables that select another one. Tests with the fixture `whisk` run
against either; those marked `fake_only` control the fake's process or state, and are then skipped.
"""

from __future__ import annotations

import base64
import hashlib
import json
import os
import signal
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.client import Pieces, Retryable
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.module import client_of

from lab.process import identify
from tests.e2e.harness.site import program
from tests.openwhisk import module
from tests.openwhisk.certificate import self_signed
from tests.openwhisk.javascript import ClientError, JavaScriptClient, javascript_client
from tests.openwhisk.recorder import Recorder, recording
from tests.openwhisk.server import ROOT, Server, serving
from tests.openwhisk.target import ACTIONS, KEY_VARIABLE, PACKAGES, URL_VARIABLE, Secret, Target, from_environment

EXTERNAL = from_environment()
MEBIBYTE = 1024 * 1024
KIND = "generic-namenode:10"
MAIN = "org.apache.hadoop.hdfs.serverless.OpenWhiskHandler"
# Returns its parameters, as the fake's default handler does
ECHO = """function main(all) {
  const parameters = Object.fromEntries(Object.entries(all).filter(([name]) => !name.startsWith('__ow_')))
  return {statusCode: 200, body: {parameters}}
}"""
SCRIPT = {"exec": {"kind": "nodejs:default", "code": ECHO}}
WEB_SCRIPT = {
    **SCRIPT,
    "parameters": [{"key": "bound", "value": 1}],
    "annotations": [{"key": "web-export", "value": True}, {"key": "final", "value": True}],
}
UNKNOWN_KEY = Secret("00000000-0000-4000-8000-00000000000f:" + "u" * 64)

fake_only = pytest.mark.skipif(EXTERNAL is not None, reason=f"controls the fake server, and {URL_VARIABLE} is set")


def random_jar(path: Path, size: int) -> Path:
    path.write_bytes(os.urandom(size))
    return path


@pytest.fixture(scope="module")
def jar(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return random_jar(tmp_path_factory.mktemp("jar") / "namenode.jar", 300_000)


@pytest.fixture
def server_options() -> list[str]:
    return []


@pytest.fixture
def server(tmp_path: Path, server_options: list[str]) -> Iterator[Server]:
    with serving(tmp_path, *server_options) as started:
        yield started


@pytest.fixture
def whisk(request: pytest.FixtureRequest) -> Iterator[Target]:
    if EXTERNAL is None:
        yield request.getfixturevalue("server").target()
        return
    target = Target(EXTERNAL.url, EXTERNAL.key, EXTERNAL.ca_file)
    yield target
    target.clean_up()


@pytest.fixture
def _invoker(whisk: Target) -> None:
    if EXTERNAL is not None and not whisk.has_invoker():
        pytest.skip("invokes an action, and this OpenWhisk has no healthy invoker")


@pytest.fixture
def recorder(whisk: Target) -> Iterator[Recorder]:
    """A proxy that fails the test if an exchange violates the contract."""
    with recording(whisk.url, whisk.ca_file) as started:
        yield started
    assert started.violations == []
    assert started.seen


@pytest.fixture
def client(whisk: Target, recorder: Recorder) -> Iterator[JavaScriptClient]:
    with javascript_client(recorder.url, whisk.key) as started:
        yield started


def registration(whisk: Target, jar: Path, count: int, **more: Any) -> dict[str, Any]:
    """The module's arguments. The deployments are named by the test's prefix and their index."""
    return {**whisk.options, "prefix": whisk.prefix, "jar": str(jar), "count": count, **more}


def register(whisk: Target, jar: Path, count: int, **more: Any) -> dict[str, Any]:
    result = module.run("whisk_deployments", **registration(whisk, jar, count, **more))
    assert not result.get("failed"), result["msg"]
    return result


def rejection(whisk: Target, jar: Path, count: int, **more: Any) -> str:
    """The message of a registration that must fail."""
    result = module.run("whisk_deployments", **registration(whisk, jar, count, **more))
    leaked = whisk.is_leaked_in(json.dumps(result))
    assert not leaked
    assert result.get("failed")
    return str(result["msg"])


def names(whisk: Target, *indexes: int) -> list[str]:
    return [f"{whisk.prefix}{index}" for index in indexes]


def by_key(pairs: list[dict[str, Any]]) -> dict[str, Any]:
    return {pair["key"]: pair["value"] for pair in pairs}


def test_javascript_client_creates_and_deletes_an_action(whisk: Target, client: JavaScriptClient, jar: Path) -> None:
    name = f"{whisk.prefix}0"
    assert client.call("namespaces.list") == [whisk.namespace]
    created = client.call(
        "actions.create",
        {
            "name": name,
            "action": {"$file": str(jar)},
            "kind": KIND,
            "exec": {"main": MAIN},
            "params": {"actionMemory": 20000},
            "annotations": {"web-export": True},
            "limits": {"memory": 20000, "concurrency": 4},
        },
    )
    assert base64.b64decode(created["exec"]["code"]) == jar.read_bytes()
    assert created["exec"]["binary"] is True
    assert created["limits"] == {"memory": 20000, "concurrency": 4, "timeout": 120000, "logs": 15}
    assert by_key(created["annotations"]) == {"web-export": True, "provide-api-key": False, "exec": KIND}
    with pytest.raises(ClientError, match="resource already exists") as conflict:
        client.call("actions.create", {"name": name, "kind": whisk.nodejs, "action": ECHO})
    assert conflict.value.status == 409
    client.call("actions.delete", {"name": name})
    with pytest.raises(ClientError) as missing:
        client.call("actions.get", {"name": name})
    assert missing.value.status == 404


def test_put_keeps_code_replaces_parameters_and_merges_the_rest(whisk: Target, client: JavaScriptClient) -> None:
    name = f"{whisk.prefix}0"
    whisk.put("0", {**WEB_SCRIPT, "exec": {"kind": KIND, "main": MAIN, "code": "YWJj"}, "limits": {"concurrency": 4}})
    body = {
        "limits": {"memory": 22000},
        "annotations": [{"key": "added", "value": 1}],
        "delAnnotations": ["web-export"],
    }
    changed = client.call("actions.update", {"name": name, "action": body})
    assert changed["version"] == "0.0.2"
    assert changed["exec"] == {"kind": KIND, "binary": True, "main": MAIN, "code": "YWJj"}
    assert (changed["limits"]["memory"], changed["limits"]["concurrency"]) == (22000, 4)
    assert changed["parameters"] == WEB_SCRIPT["parameters"]
    assert set(by_key(changed["annotations"])) == {"added", "final", "exec", "provide-api-key"}
    again = client.call("actions.update", {"name": name, "action": {"parameters": []}})
    assert (again["version"], again["parameters"]) == ("0.0.3", [])
    without_code = client.call("actions.get", {"name": name, "code": False})
    assert without_code["exec"] == {"kind": KIND, "binary": True, "main": MAIN}


def test_packages_and_actions_share_names_and_the_listing(whisk: Target, client: JavaScriptClient) -> None:
    package = f"{whisk.prefix}pkg"
    client.call("packages.update", {"name": package})
    whisk.put("pkg/inner", SCRIPT)
    assert whisk.actions()["pkg/inner"]["namespace"] == f"{whisk.namespace}/{package}"
    assert client.call("actions.list", {"limit": 1})
    assert client.call("actions.list", {"count": True})["actions"] >= 1
    with pytest.raises(ClientError, match="exists but is not in this collection") as conflict:
        client.call("actions.create", {"name": package, "kind": whisk.nodejs, "action": ECHO})
    assert conflict.value.status == 409


@pytest.mark.usefixtures("_invoker")
def test_invocations_are_recorded_as_activations(whisk: Target, client: JavaScriptClient) -> None:
    name = f"{whisk.prefix}echo"
    whisk.put("echo", SCRIPT)
    blocking = client.call("actions.invoke", {"name": name, "blocking": True, "params": {"op": "ls"}})
    assert blocking["response"]["result"]["body"]["parameters"] == {"op": "ls"}
    only_result = whisk.request("POST", f"{whisk.path('echo')}?blocking=true&result=true", {"op": "rm"})
    assert only_result.body["body"]["parameters"] == {"op": "rm"}
    expected = {
        blocking["activationId"],
        only_result.headers["x-openwhisk-activation-id"],
        client.call("actions.invoke", {"name": name})["activationId"],
    }
    listed = poll(lambda: client.call("activations.list", {"name": name}), lambda found: len(found) == 3, 60)
    assert {item["activationId"] for item in listed} == expected
    assert client.call("activations.get", {"name": blocking["activationId"]})["response"] == blocking["response"]
    assert client.call("activations.result", {"name": blocking["activationId"]})["success"] is True


@pytest.mark.parametrize(
    ("change", "status", "text"),
    [
        ({"exec": {"kind": "cobol:1", "code": "x"}}, 400, "is not supported by this platform. Valid values are:"),
        ({"exec": {"kind": KIND, "code": "x"}}, 400, "main"),
        ({"exec": None}, 400, "exec undefined"),
        ({"limits": {"memory": 64}}, 400, f"{128 * MEBIBYTE} B"),
        ({"limits": {"memory": 45001}}, 400, f"{45000 * MEBIBYTE} B"),
        ({"limits": {"concurrency": 101}}, 400, "100"),
        ({"limits": {"timeout": 600_001}}, 400, "600000"),
        ({"parameters": [{"key": "large", "value": "x" * MEBIBYTE}]}, 413, "parameters"),
        ({"parameters": {"a": 1}}, 400, "parameters malformed"),
    ],
)
def test_server_rejects_an_invalid_action(whisk: Target, change: dict[str, Any], status: int, text: str) -> None:
    reply = whisk.request("PUT", whisk.path("invalid"), {**SCRIPT, **change})
    assert reply.status == status
    assert text in reply.body["error"]
    assert reply.body["code"] == reply.headers["X-Request-ID"]
    assert whisk.actions() == {}


def test_server_validates_a_body_before_it_reports_a_conflict(whisk: Target) -> None:
    whisk.put("0", SCRIPT)
    assert whisk.request("PUT", whisk.path("0"), {**SCRIPT, "limits": {"memory": 1}}).status == 400
    assert whisk.request("PUT", whisk.path("0"), SCRIPT).status == 409


def test_the_default_package_and_other_methods_are_not_found(whisk: Target) -> None:
    whisk.put("0", SCRIPT)
    assert whisk.request("GET", f"{ACTIONS}/default/{whisk.prefix}0").status == 404
    assert whisk.request("PATCH", whisk.path("0")).status == 404


def script_of(size: int) -> bytes:
    return b'{"exec":{"kind":"nodejs:default","code":"' + b"A" * size + b'"}}'


def test_server_accepts_48_mib_of_code_and_no_more(whisk: Target) -> None:
    status, body, _ = whisk.request("PUT", whisk.path("large"), script_of(48 * MEBIBYTE + 1))
    assert status == 413
    assert "50331649" in body["error"]
    assert whisk.request("PUT", whisk.path("large"), script_of(48 * MEBIBYTE)).status == 200


@fake_only
def test_proxy_rejects_a_body_above_50_mib_with_an_html_page(whisk: Target) -> None:
    status, page, _ = whisk.request("PUT", whisk.path("large"), script_of(50 * MEBIBYTE))
    assert status == 413
    assert "<html>" in page


def test_a_key_is_valid_for_its_own_namespace_only(whisk: Target) -> None:
    wrong_secret = Secret(whisk.key.partition(":")[0] + ":" + "u" * 64)
    replies = [replace(whisk, key=key).request("GET", ACTIONS) for key in (Secret("x"), UNKNOWN_KEY, wrong_secret)]
    for status, _, headers in (*replies, whisk.request("GET", ACTIONS, authorized=False)):
        assert (status, headers["WWW-Authenticate"]) == (401, 'Basic realm="OpenWhisk secure realm",charset=UTF-8')
    assert whisk.request("GET", f"/api/v1/namespaces/{whisk.prefix}other/actions").status == 403
    assert whisk.request("GET", f"/api/v1/namespaces/{whisk.namespace}/actions").status == 200


def test_listings_are_sorted_by_update_time_and_paginated(whisk: Target) -> None:
    assert whisk.request("PUT", f"{PACKAGES}/{whisk.prefix}pkg", {}).status == 200
    for index in range(35):
        whisk.put(f"pkg/a{index}", SCRIPT)
    assert whisk.put("pkg/a3", {})["version"] == "0.0.2"
    listing = whisk.path("pkg/")
    first = whisk.request("GET", listing).body
    assert [item["name"] for item in first[:3]] == ["a3", "a34", "a33"]
    assert len(first) == 30
    assert len(whisk.request("GET", f"{listing}?limit=0").body) == 35
    assert [item["name"] for item in whisk.request("GET", f"{listing}?skip=34").body] == ["a0"]
    assert whisk.request("GET", f"{listing}?count=true").body == {"actions": 35}
    for wrong in ("limit=201", "limit=-1", "skip=-1", "limit=many"):
        assert whisk.request("GET", f"{listing}?{wrong}").status == 400


def test_web_path_enforces_web_export_and_final_parameters(whisk: Target) -> None:
    path = whisk.web_path("echo")
    assert whisk.request("POST", path, {}, authorized=False).status == 404
    whisk.put("echo", WEB_SCRIPT)
    for parameters in ({"bound": 2}, {"__ow_method": "get"}):
        assert whisk.request("POST", path, parameters, authorized=False).status == 400
    whisk.put("echo", {"annotations": [{"key": "web-export", "value": False}]})
    assert whisk.request("POST", path, {}, authorized=False).status == 404


@pytest.mark.usefixtures("_invoker")
def test_web_action_receives_bound_query_and_body_parameters(whisk: Target) -> None:
    whisk.put("echo", WEB_SCRIPT)
    reply = whisk.request("POST", f"{whisk.web_path('echo')}?blocking=true", {"op": "ls"}, authorized=False)
    assert (reply.status, reply.body["parameters"]) == (200, {"bound": 1, "blocking": "true", "op": "ls"})
    assert len(reply.headers["x-openwhisk-activation-id"]) == 32


@pytest.mark.usefixtures("_invoker", "server_options")
@pytest.mark.parametrize("server_options", [["--handler", "builtins:repr"]], ids=["returns a string"])
def test_a_broken_web_action_returns_400_which_the_client_can_retry(whisk: Target) -> None:
    whisk.put("broken", {**WEB_SCRIPT, "exec": {"kind": whisk.nodejs, "code": "function main() { return 'text' }"}})
    assert whisk.request("POST", f"{whisk.path('broken')}?blocking=true", {}).status == 502
    api = client_of({**whisk.options, "validate_certs": True, "request_timeout": 120})
    with pytest.raises(Retryable, match="HTTP 400"):
        api.request("POST", whisk.web_path("broken"), body=Pieces([b"{}"]), authorized=False)


def test_server_reports_limits_and_runtimes_without_a_key(whisk: Target) -> None:
    info = whisk.request("GET", "/", authorized=False).body
    assert info["limits"]["max_action_memory"] == 45000 * MEBIBYTE
    assert [entry["requireMain"] for entry in info["runtimes"]["namenode"]] == [True]


@fake_only
def test_server_is_ready_only_while_all_invokers_are_healthy(whisk: Target, tmp_path: Path) -> None:
    assert whisk.request("GET", "/invokers/ready", authorized=False)[:2] == (200, {"healthy": "1/1"})
    states = {"invoker0": "up", "invoker1": "down", "invoker2": "unhealthy"}
    (tmp_path / "state/invokers.json").write_text(json.dumps(states))
    assert whisk.request("GET", "/invokers", authorized=False).body == states
    assert whisk.request("GET", "/invokers/healthy/count", authorized=False).body == 1
    assert whisk.request("GET", "/invokers/ready", authorized=False)[:2] == (500, {"unhealthy": "2/3"})


@fake_only
def test_registration_works_without_response_payloads(tmp_path: Path, jar: Path) -> None:
    with serving(tmp_path, CONFIG_whisk_featureFlags_requireResponsePayload="false") as server:
        whisk = server.target()
        assert register(whisk, jar, 2)["created"] == names(whisk, 0, 1)
        assert whisk.request("DELETE", whisk.path("0"))[:2] == (204, "")


def test_registration_follows_the_contract_and_is_idempotent(whisk: Target, recorder: Recorder, jar: Path) -> None:
    proxied = replace(whisk, url=recorder.url)
    first = register(proxied, jar, 20)
    assert len(first["created"]) == len(first["code_sent"]) == 20
    before = whisk.versions()
    assert set(before.values()) == {"0.0.1"}
    puts = recorder.seen["PUT", 200]

    again = register(proxied, jar, 20)
    assert (again["changed"], again["equal"]) == (False, 20)
    assert register(proxied, jar, 20, verify=True)["changed"] is False
    assert recorder.seen["PUT", 200] == puts
    assert whisk.versions() == before
    assert {one["code_sha256"] for one in again["deployments"]} == {hashlib.sha256(jar.read_bytes()).hexdigest()}


def test_more_memory_is_an_update_without_the_jar(whisk: Target, recorder: Recorder, jar: Path) -> None:
    proxied = replace(whisk, url=recorder.url)
    register(proxied, jar, 20)
    planned = register(proxied, jar, 20, memory=22000, _ansible_check_mode=True, _ansible_diff=True)
    assert (planned["changed"], len(planned["updated"]), planned["code_sent"]) == (True, 20, [])
    assert planned["diff"][0]["before_header"] == f"{whisk.prefix}0 (update, without code)"
    assert '"actionMemory": 20000' in planned["diff"][0]["before"]
    assert '"actionMemory": 22000' in planned["diff"][0]["after"]
    assert set(whisk.versions().values()) == {"0.0.1"}

    applied = register(proxied, jar, 20, memory=22000)
    assert (len(applied["updated"]), applied["code_sent"]) == (20, [])
    assert set(whisk.versions().values()) == {"0.0.2"}
    assert {one["memory"] for one in applied["deployments"]} == {22000}
    assert register(proxied, jar, 20, memory=22000, verify=True)["changed"] is False


def test_scaling_and_pruning_touch_only_numbered_deployments(whisk: Target, jar: Path) -> None:
    others = {"", "07", "s1", "another30"}
    for other in others:
        whisk.put(other, SCRIPT)
    register(whisk, jar, 20)
    grown = register(whisk, jar, 22)
    assert (grown["created"], grown["updated"], grown["equal"]) == (names(whisk, 20, 21), [], 20)
    assert register(whisk, jar, 18)["changed"] is False
    assert register(whisk, jar, 18, prune=True)["removed"] == names(whisk, 18, 19, 20, 21)
    assert len(register(whisk, jar, 18, state="absent")["removed"]) == 18
    assert set(whisk.actions()) == others


def test_drift_is_detected_and_repaired(whisk: Target, jar: Path, tmp_path: Path) -> None:
    register(whisk, jar, 4)
    whisk.put("1", {"exec": {"kind": KIND, "main": MAIN, "code": base64.b64encode(b"other").decode()}})
    whisk.put("2", {"parameters": []})
    whisk.put("3", {"annotations": [{"key": "stray", "value": 1}]})
    listed = register(whisk, jar, 4)
    assert (listed["updated"], listed["code_sent"]) == (names(whisk, 3), [])
    verified = register(whisk, jar, 4, verify=True)
    assert (verified["updated"], verified["code_sent"]) == (names(whisk, 1, 2), names(whisk, 1))
    assert register(whisk, jar, 4, verify=True)["changed"] is False
    assert len(register(whisk, random_jar(tmp_path / "newer.jar", 1000), 4)["code_sent"]) == 4


def test_invalid_arguments_are_rejected_before_the_first_change(whisk: Target, jar: Path, tmp_path: Path) -> None:
    large = tmp_path / "large.jar"
    with large.open("wb") as stream:
        stream.truncate(36 * MEBIBYTE + 1)
    messages = {
        "expected at most 36 MiB": rejection(whisk, large, 2),
        "kind is cobol:1": rejection(whisk, jar, 2, kind="cobol:1"),
        "memory is 45001, expected 128 to 45000": rejection(whisk, jar, 2, memory=45001),
        "timeout is 49, expected 50 to 600000": rejection(whisk, jar, 2, timeout=49),
        f"namespace is other, expected {whisk.namespace}": rejection(whisk, jar, 2, namespace="other"),
        "cannot be read": rejection(whisk, tmp_path / "absent.jar", 2),
        "count is -1": rejection(whisk, jar, -1),
        f"prefix is '{whisk.prefix}a/b'": rejection(whisk, jar, 1, prefix=f"{whisk.prefix}a/b"),
        "HTTP 401": rejection(replace(whisk, key=UNKNOWN_KEY), jar, 1),
    }
    for expected, message in messages.items():
        assert expected in message
    assert whisk.actions() == {}


@fake_only
def test_a_self_signed_certificate_must_be_trusted(tmp_path: Path, jar: Path) -> None:
    certificate, key = self_signed(tmp_path)
    with serving(tmp_path, "--tls-cert", str(certificate), "--tls-key", str(key)) as server:
        assert server.url.startswith("https://")
        untrusting = server.target()
        whisk = replace(untrusting, ca_file=str(certificate))
        assert "certificate verification failed" in rejection(untrusting, jar, 2)
        assert len(register(whisk, jar, 2)["created"]) == 2
        assert register(untrusting, jar, 2, validate_certs=False)["changed"] is False
        assert set(whisk.actions()) == {"0", "1"}
        with javascript_client(whisk.url, whisk.key, whisk.ca_file) as client:
            assert client.call("actions.list", {"count": True}) == {"actions": 2}


@fake_only
def test_a_rerun_finishes_a_registration_whose_server_was_killed(server: Server, whisk: Target, jar: Path) -> None:
    running = module.start("whisk_deployments", registration(whisk, jar, 200))
    while whisk.request("GET", f"{ACTIONS}?count=true").body["actions"] < 40:
        assert running.poll() is None
    server.end(signal.SIGKILL)
    interrupted = module.result_of(running)
    assert interrupted["failed"]
    assert "no response from" in interrupted["msg"]

    server.start()
    survivors = {whisk.prefix + name for name in whisk.actions()}
    assert set(interrupted["created"]) <= survivors
    assert 40 <= len(survivors) < 200
    finished = register(whisk, jar, 200)
    assert set(finished["created"]) == set(names(whisk, *range(200))) - survivors
    assert finished["updated"] == []
    assert register(whisk, jar, 200, verify=True)["changed"] is False
    assert whisk.versions() == {str(index): "0.0.1" for index in range(200)}


def test_a_large_jar_exhausts_neither_the_module_nor_the_controller(
    whisk: Target, recorder: Recorder, tmp_path: Path
) -> None:
    jar = random_jar(tmp_path / "large.jar", 30_000_000)
    result = register(replace(whisk, url=recorder.url), jar, 8, parallel=8)
    assert len(result["code_sent"]) == 8
    assert result["peak_bytes"] < 4 * jar.stat().st_size
    assert jar.stat().st_size < recorder.peak_bytes < 48 * MEBIBYTE
    assert register(whisk, jar, 8, verify=True)["changed"] is False


def test_concurrent_updates_conflict_and_none_is_lost(whisk: Target) -> None:
    whisk.put("shared", SCRIPT)
    with ThreadPoolExecutor(4) as pool:
        replies = list(
            pool.map(lambda _: whisk.request("PUT", f"{whisk.path('shared')}?overwrite=true", {}), range(160))
        )
    versions = [body["version"] for status, body, _ in replies if status == 200]
    # The real controller occasionally leaves a racing request unanswered, and returns 503 after 65 seconds
    unknown = [reply.status for reply in replies].count(503)
    errors = {(status, body["error"]) for status, body, _ in replies if status not in (200, 503)}
    assert errors <= {(409, "Concurrent modification to resource detected.")}
    assert len(set(versions)) == len(versions) > 0
    updates = int(whisk.request("GET", whisk.path("shared")).body["version"].removeprefix("0.0.")) - 1
    assert len(versions) <= updates <= len(versions) + unknown


@fake_only
def test_state_survives_a_restart(server: Server, whisk: Target, jar: Path) -> None:
    register(whisk, jar, 3)
    before = whisk.actions()
    server.end()
    server.start()
    assert whisk.actions() == before
    assert register(whisk, jar, 3, verify=True)["changed"] is False


@fake_only
def test_a_killed_worker_is_replaced(server: Server, whisk: Target) -> None:
    first, second = server.workers()
    os.kill(first.pid, signal.SIGKILL)
    replaced = poll(server.workers, lambda workers: len({*workers, first, second}) == 3, 30)
    assert second in replaced
    assert whisk.request("GET", ACTIONS)[:2] == (200, [])


@fake_only
def test_workers_exit_when_the_server_is_killed(server: Server) -> None:
    workers = server.workers()
    assert len(workers) == 2
    server.end(signal.SIGKILL)
    assert [worker for worker in workers if identify(worker.pid) == worker] == []


@fake_only
def test_clean_up_deletes_only_the_entities_of_the_test(server: Server) -> None:
    own, foreign = server.target(), server.target()
    for target in (own, foreign):
        target.request("PUT", f"{PACKAGES}/{target.prefix}pkg", {})
        target.put("pkg/inner", SCRIPT)
        target.put("outer", SCRIPT)
    own.clean_up()
    assert (set(own.actions()), set(foreign.actions())) == (set(), {"pkg/inner", "outer"})
    assert [package["name"] for package in own.request("GET", PACKAGES).body] == [f"{foreign.prefix}pkg"]


def test_info_reports_deployments_and_the_platform(whisk: Target, jar: Path) -> None:
    register(whisk, jar, 3)
    whisk.put("2", {"delAnnotations": ["web-export"]})
    found = module.run("whisk_deployments_info", **whisk.options, prefix=whisk.prefix, reach=True, details=True)
    assert [one["web_status"] for one in found["deployments"]] == [200, 200, 404]
    assert {one["main"] for one in found["deployments"]} == {MAIN}
    assert found["platform"]["limits"]["memory"] == {"min": 128, "max": 45000}


@pytest.mark.usefixtures("_invoker")
def test_probe_invokes_an_action_and_deletes_it(whisk: Target) -> None:
    options = {**whisk.options, "action": f"{whisk.prefix}probe"}
    probed = module.run("whisk_probe", **options)
    assert not probed.get("failed"), probed["msg"]
    assert (probed["changed"], probed["probe"]["action"]) == (False, options["action"])
    assert probed["healthy_invokers"] == whisk.request("GET", "/invokers/healthy/count").body
    assert whisk.request("GET", whisk.path("probe")).status == 404
    checked = module.run("whisk_probe", **options, invokers=1000, _ansible_check_mode=True)
    assert (checked["healthy_invokers"], checked["probe"]) == (probed["healthy_invokers"], {})


@fake_only
def test_probe_names_unhealthy_invokers(whisk: Target, tmp_path: Path) -> None:
    (tmp_path / "state/invokers.json").write_text(json.dumps({"invoker0": "unresponsive"}))
    failed = module.run("whisk_probe", **whisk.options, timeout=0)
    assert "healthy invokers: 0 (invoker0 unresponsive), expected 1" in failed["msg"]


def test_a_playbook_shows_the_diff_and_never_the_key(whisk: Target, jar: Path, tmp_path: Path) -> None:
    playbook = tmp_path / "play.yml"
    task = registration(whisk, jar, 2, auth=f"{{{{ lookup('env', '{KEY_VARIABLE}') }}}}")
    plays = [{"hosts": "localhost", "gather_facts": False, "tasks": [{"lambdafs.cluster.whisk_deployments": task}]}]
    playbook.write_text(json.dumps(plays), encoding="utf-8")
    command = [program("ansible-playbook"), "-vvv", "--diff", "-i", "localhost,", "-c", "local", str(playbook)]
    command += ["-e", f"ansible_python_interpreter={program('python')}"]
    environment = os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), KEY_VARIABLE: whisk.key}

    def play(*options: str) -> str:
        done = subprocess.run(
            [*command, *options], cwd=ROOT, env=environment, capture_output=True, text=True, check=False
        )
        leaked = whisk.is_leaked_in(done.stdout + done.stderr)
        assert not leaked
        assert done.returncode == 0
        return done.stdout

    assert "changed=1" in play("--check")
    assert whisk.actions() == {}
    assert f"{whisk.prefix}1 (create, with code)" in play()
    assert "changed=0" in play()
