# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.state import lock as state_lock
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.lock import HELD, ParameterLock
from botocore.exceptions import EndpointConnectionError
from moto import mock_aws
from moto.server import ThreadedMotoServer

from tests.e2e.harness.polling import polling
from tests.unit.static_hosts import play, write_inventory

PATH = "/LambdaFS/lambdafs"


@pytest.fixture
def ssm() -> Iterator[Any]:
    with pytest.MonkeyPatch.context() as patch:
        for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"):
            patch.setenv(name, "test")
        patch.delenv("AWS_ENDPOINT_URL", raising=False)
        with mock_aws():
            yield boto3.client("ssm", region_name="us-east-1")


def lock(ssm: Any, name: str, lease: float = 300) -> ParameterLock:
    return ParameterLock(ssm, PATH, state_lock.identity_of(1) | {"id": name, "user": name}, lease)


def test_one_of_two_machines_has_the_lock(ssm: Any) -> None:
    first, second = lock(ssm, "first"), lock(ssm, "second")
    assert first.acquire() is None
    holder = second.acquire()
    assert holder is not None and holder["user"] == "first"
    assert first.renew()
    second.release()
    assert not second.renew()
    first.release()
    assert second.acquire() is None
    second.release()


def test_an_abandoned_lock_goes_to_one_waiting_run(ssm: Any) -> None:
    gone, one, other = lock(ssm, "gone"), lock(ssm, "one", lease=-1), lock(ssm, "other")
    assert gone.acquire() is None
    assert one.acquire() is None
    holder = other.acquire()
    assert holder is not None and holder["user"] == "one"
    assert not gone.renew()
    gone.release()
    assert one.renew()
    one.release(remove=True)
    assert ssm.get_parameters_by_path(Path=PATH, Recursive=True)["Parameters"] == []


def test_a_run_waits_until_an_unrenewed_lock_expires(ssm: Any) -> None:
    gone, own = lock(ssm, "gone"), state_lock.identity_of(1)
    assert gone.acquire() is None
    assert state_lock.acquire(lock(ssm, "next", lease=1), own | {"pid": 2}, patience=0, interval=0.1) is None
    lock(ssm, "next").release()


def test_a_renewed_lock_blocks_other_runs(ssm: Any) -> None:
    is_alive, own = lock(ssm, "lives"), state_lock.identity_of(1)
    assert is_alive.acquire() is None
    with polling(is_alive.renew, 0.2):
        holder = state_lock.acquire(lock(ssm, "next"), own | {"pid": 2}, patience=0, interval=0.1)
    assert holder is not None and holder["user"] == "lives"
    assert state_lock.acquire(lock(ssm, "again"), own, patience=0) is not None
    is_alive.release()


def names(ssm: Any) -> list[str]:
    return [one["Name"] for one in ssm.get_parameters_by_path(Path=PATH, Recursive=True)["Parameters"]]


def test_no_parameter_is_created_again_after_it_was_deleted(ssm: Any) -> None:
    deleted: list[str] = []
    recreated: list[str] = []
    events = ssm.meta.events
    events.register("provide-client-params.ssm.DeleteParameter", lambda params, **_: deleted.append(params["Name"]))
    events.register(
        "provide-client-params.ssm.PutParameter", lambda params, **_: recreated.extend({params["Name"]} & {*deleted})
    )
    for name in ("one", "two", "killed"):
        assert lock(ssm, name).acquire() is None
        if name != "killed":
            lock(ssm, name).release()
    assert lock(ssm, "next", lease=-1).acquire() is None
    assert (len(deleted), recreated, names(ssm)) == (3, [], [f"{PATH}/lock"])


def test_the_claim_of_a_killed_run_expires(ssm: Any) -> None:
    assert lock(ssm, "gone").acquire() is None
    lock(ssm, "gone").release()
    claimant = json.dumps(state_lock.identity_of(1) | {"id": "killed", "user": "killed"})
    ssm.put_parameter(Name=f"{PATH}/lock-after-gone", Value=claimant, Type="String")
    holder = lock(ssm, "early").acquire()
    assert holder is not None and holder["user"] == "killed"
    assert (
        state_lock.acquire(lock(ssm, "next", lease=1), state_lock.identity_of(2), patience=0, interval=0.1, limit=10)
        is None
    )
    assert lock(ssm, "next").renew()
    assert names(ssm) == [f"{PATH}/lock"]


def test_one_of_two_runs_that_saw_a_free_lock_gets_it(ssm: Any) -> None:
    assert lock(ssm, "gone").acquire() is None
    lock(ssm, "gone").release()
    fast = [lock(boto3.client("ssm", region_name="us-east-1"), "fast")]
    # Between the slow run's read and its claim
    ssm.meta.events.register(
        "provide-client-params.ssm.PutParameter", lambda **_: fast.pop().acquire() if fast else None
    )
    holder = lock(ssm, "slow").acquire()
    assert holder is not None and holder["user"] == "fast"
    assert (lock(ssm, "fast").renew(), names(ssm)) == (True, [f"{PATH}/lock"])


def test_the_wait_for_a_parameter_that_exists_and_cannot_be_read_is_bounded(ssm: Any) -> None:
    assert lock(ssm, "gone").acquire() is None
    ssm.meta.events.register("provide-client-params.ssm.GetParameter", lambda **_: {"Name": "/absent"})
    with pytest.raises(TimeoutError, match="neither renewed nor released"):
        state_lock.acquire(lock(ssm, "next"), state_lock.identity_of(2), patience=0, interval=0.05, limit=0.3)


@pytest.mark.parametrize(("failures", "hangs", "lost"), [(1, False, False), (1000, False, True), (1, True, True)])
def test_errors_are_tolerated_until_the_lease_expires(ssm: Any, failures: int, hangs: bool, lost: bool) -> None:
    held, left, over = lock(ssm, "held"), iter(range(failures)), threading.Event()
    assert held.acquire() is None

    def fail(**_: Any) -> None:
        if next(left, None) is not None:
            over.wait(None if hangs else 0)
            raise EndpointConnectionError(endpoint_url="ssm")

    ssm.meta.events.register("provide-client-params.ssm.GetParameter", fail)
    end = time.monotonic() + 3
    reason = state_lock.hold(held, lambda seconds: over.wait(seconds) or time.monotonic() > end, lease=2, renewal=0.1)
    over.set()
    assert ("could not be renewed" in reason) is lost


_LOSING = """
- hosts: localhost
  gather_facts: false
  tasks:
    - lambdafs.cluster._deployment_state:
        {directory: "{{ playbook_dir }}", store: parameter_store, path: /test, region: us-east-1, lock: true}
    - ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -c
          - |
            import boto3, time
            ssm = boto3.client("ssm", "us-east-1")
            for _ in range(60):
                ssm.put_parameter(Name="/test/lock", Value='{"id": "other"}', Type="String", Overwrite=True)
                time.sleep(1)
    - ansible.builtin.debug: {msg: WENT ON}
"""


def test_a_run_that_loses_its_lock_ends(tmp_path: Path) -> None:
    (tmp_path / "play.yml").write_text(_LOSING, encoding="utf-8")
    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    try:
        aws = {"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}
        aws["AWS_ENDPOINT_URL"] = f"http://127.0.0.1:{server.get_host_and_port()[1]}"
        code, output = play(tmp_path / "play.yml", write_inventory(tmp_path, {}), **aws)
    finally:
        server.stop()
    assert code == -signal.SIGTERM, output
    assert "WENT ON" not in output, output
    assert "This run lost the deployment's lock and is terminated: another run has taken it" in output


def test_another_process_of_the_same_id_is_another_run() -> None:
    own = state_lock.identity_of(os.getpid())
    assert state_lock.is_same_run(own, state_lock.identity_of(os.getpid()))
    assert not state_lock.is_same_run(own, own | {"started": "1"})


def keeper(run: subprocess.Popen[bytes], file: Path, patience: float = 0) -> subprocess.Popen[str]:
    return subprocess.Popen(
        [sys.executable, state_lock.__file__, "--pid", str(run.pid), "--file", str(file), "--patience", str(patience)],
        stdout=subprocess.PIPE,
        text=True,
    )


def message(process: subprocess.Popen[str]) -> str:
    assert process.stdout is not None
    with process.stdout as stream:
        return stream.readline().strip()


def test_a_killed_run_releases_its_lock(tmp_path: Path) -> None:
    file = tmp_path / "cluster" / "lock"
    with (
        subprocess.Popen(["cat"], stdin=subprocess.PIPE) as killed,
        subprocess.Popen(["cat"], stdin=subprocess.PIPE) as run,
    ):
        first = keeper(killed, file)
        assert message(first) == HELD
        again = keeper(killed, file)
        assert message(again) == HELD
        refused = keeper(run, file)
        assert f"process {killed.pid}" in message(refused)
        waiting = keeper(run, file, patience=30)
        killed.kill()
        assert message(waiting) == HELD
        assert run.stdin is not None
        run.stdin.close()
        for process in (first, again, refused, waiting):
            assert process.wait(30) == 0
