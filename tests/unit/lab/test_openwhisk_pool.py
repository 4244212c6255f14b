"""The fake invoker's pool starts and evicts containers as the real one does."""

import threading
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

import pytest

from lab.openwhisk.handlers import Invocation
from lab.openwhisk.pool import Pools
from lab.openwhisk.release import Invoker

TWO_SLOTS = Invoker("invoker-0", "uid", "openwhisk", "owdev", "node", is_healthy=True, pool_mb=250)
INVOCATION = Invocation("whisk.system", "", "kind", "", 100, 2, 1000, {}, "", Path())


@pytest.fixture
def use(tmp_path):
    def start(_invoker, invocation, number):
        (directory := tmp_path / f"{invocation.name}-{number}").mkdir()
        return directory

    pools = Pools(start, Path.rmdir)
    return lambda name, **limits: pools.container(TWO_SLOTS, replace(INVOCATION, name=name, **limits))


def running(directory):
    return sorted(path.name.partition("-")[0] for path in directory.iterdir())


def test_a_full_pool_evicts_the_least_recently_used_container(use, tmp_path):
    for name in "abac":
        with use(name):
            pass
    assert running(tmp_path) == ["a", "c"]


def test_a_burst_evicts_the_only_container_of_another_action(use, tmp_path):
    with use("a"):
        pass
    with use("b") as first, use("b") as second:
        assert (first, running(tmp_path)) == (second, ["a", "b"])
        with use("b"):
            assert running(tmp_path) == ["b", "b"]


def test_an_invocation_waits_while_all_containers_are_busy(use, tmp_path):
    def third():
        with use("c"):
            pass

    waiting = threading.Thread(target=third)
    with use("a"):
        with use("b"):
            waiting.start()
            waiting.join(0.2)
            assert running(tmp_path) == ["a", "b"]
        waiting.join()
    assert running(tmp_path) == ["a", "c"]


def test_a_request_that_the_runtime_does_not_accept_times_out_and_costs_the_container(use, tmp_path):
    with ExitStack() as requests:
        for _ in range(55):
            requests.enter_context(use("a", concurrency=100))
        assert running(tmp_path) == ["a"]
        with pytest.raises(TimeoutError):
            requests.enter_context(use("a", concurrency=100, timeout_ms=1))
        assert running(tmp_path) == []
