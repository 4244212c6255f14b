"""A module that runs again after a lost connection does not overlap its earlier run."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common import file_lock
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.file_lock import one_at_a_time

MODULE = Mock(fail_json=lambda msg: pytest.fail(msg))


def test_a_run_starts_only_after_the_earlier_one(tmp_path, monkeypatch):
    monkeypatch.setattr(file_lock, "_TURN_SECONDS", 0)
    with (
        one_at_a_time(MODULE, str(tmp_path)),
        pytest.raises(pytest.fail.Exception, match="still holds a lock"),
        one_at_a_time(MODULE, str(tmp_path)),
    ):
        pass
    with one_at_a_time(MODULE, str(tmp_path)):
        pass


@pytest.mark.parametrize("path", [None, "/no/such/file"])
def test_errors_are_left_to_the_module(path):
    with pytest.raises(OSError, match="own error"), one_at_a_time(MODULE, path):
        raise OSError("own error")
