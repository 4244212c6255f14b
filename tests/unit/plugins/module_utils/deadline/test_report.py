"""What the status page says about the deadline."""

from datetime import datetime, timedelta

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.report import report
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.timer import Timer

NOW = datetime.fromisoformat("2026-01-01T12:00:00+02:00")


@pytest.mark.parametrize(
    ("status", "minutes", "state", "words"),
    [
        ("RUNNING", 90.5, "armed", "11:30 UTC, in 1h30m"),
        ("RUNNING", -1, "stopping", "09:59 UTC"),
        ("SUCCEEDED", -9, "stopped", "start.yml"),
        ("FAILED", -9, "failed", "the cause"),
        ("ABORTED", 90, "unarmed", "site.yml"),
    ],
)
def test_each_state_of_a_timer(status, minutes, state, words):
    found = report("8h", Timer("arn", status, NOW, NOW + timedelta(minutes=minutes), "the cause"), NOW)
    assert found["state"] == state
    assert words in found["text"]


def test_without_a_timer():
    assert [report(duration, None, NOW)["state"] for duration in ("", "8h")] == ["off", "unarmed"]
