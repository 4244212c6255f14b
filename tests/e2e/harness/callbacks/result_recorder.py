"""An Ansible callback that stores what ansible-runner's `awx_display` gives AWX, at any verbosity.

Each event is a line in the file that LAMBDAFS_TEST_EVENTS names.
"""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    """Stores the whole result of each task, item, retry and handler, with its diff and its module's arguments."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "result_recorder"
    CALLBACK_NEEDS_ENABLED = False

    def _store(self, **event: Any) -> None:
        with Path(os.environ["LAMBDAFS_TEST_EVENTS"]).open("a", encoding="utf-8") as events:
            events.write(f"{json.dumps(event, default=str)}\n")

    def _store_result(self, result: Any, **_options: Any) -> None:
        task = result.task
        arguments = task.args if constants.DISPLAY_ARGS_TO_STDOUT and not task.no_log else ""
        self._store(task=task.get_name(), host=result.host.get_name(), task_args=arguments, res=result.result)

    v2_runner_on_ok = v2_runner_on_failed = v2_runner_on_unreachable = v2_runner_retry = v2_on_file_diff = _store_result
    v2_runner_item_on_ok = v2_runner_item_on_failed = v2_runner_item_on_skipped = _store_result
    v2_runner_on_async_poll = v2_runner_on_async_ok = v2_runner_on_async_failed = _store_result

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._store(artifact_data=stats.custom)
