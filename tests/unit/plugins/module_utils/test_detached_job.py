"""Jobs that outlive the module that started them."""

from __future__ import annotations

import os
import signal
from time import sleep

import psutil
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.detached_job import poll_job
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll

pytestmark = pytest.mark.filterwarnings("ignore:This process .* is multi-threaded")


def endless(progress):
    progress("halfway")
    sleep(60)


def started(directory):
    """The process of a job that does not end by itself."""
    found = poll(lambda: poll_job(directory, "first", endless, 0), lambda result: result["progress"], 30, 0.05)
    assert found == {"changed": False, "running": True, "progress": "halfway"}
    return int((directory / "pid").read_text())


def test_a_job_runs_once_however_often_it_is_polled(tmp_path):
    first = poll_job(tmp_path, "one", lambda _progress: {"pid": os.getpid()}, 30)
    assert first["pid"] != os.getpid()
    assert poll_job(tmp_path, "one", endless, 30) == first


def test_a_new_job_kills_the_one_that_an_interrupted_run_left(tmp_path):
    pid = started(tmp_path)
    assert poll_job(tmp_path, "second", lambda _progress: {"changed": True}, 30) == {"changed": True}
    assert psutil.Process(pid).wait(30) == -signal.SIGKILL


def test_a_job_that_is_killed_or_crashes_has_failed(tmp_path):
    os.kill(started(tmp_path), signal.SIGKILL)
    assert "was killed before it finished" in poll_job(tmp_path, "first", endless, 30)["msg"]
    assert poll_job(tmp_path, "second", lambda _progress: {}["key"], 30)["msg"] == "KeyError: 'key'"
