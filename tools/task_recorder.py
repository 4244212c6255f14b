"""An Ansible callback that records which tasks of roles and playbooks ran.

tools/shards.py copies it into a directory, beside the file that it appends to, and names that directory in
ANSIBLE_CALLBACK_PLUGINS. It imports nothing of the checkout, so it also works with the installed collection.
"""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path
from typing import Any

from ansible import context
from ansible.plugins.callback import CallbackBase

CHECKED = " (only in check mode)"
_OURS = re.compile(r".*/((?:roles/[^/]+/tasks|playbooks)/.+)")


@cache
def _names(file: str) -> list[str]:
    """The name on each line that starts a list item, also if an anchor precedes it."""
    text = re.sub(r"- &\w+\n +(name: .*)", r"- \1\n", Path(file).read_text(encoding="utf-8"))
    return [line.strip().removeprefix("- name: ") for line in text.split("\n")]


def task_key(file: str, line: int) -> str | None:
    """Identify the task at a line by its file in the collection and its name as written; None for another's task."""
    if not (ours := _OURS.fullmatch(file)):
        return None
    *before, name = _names(file)[:line]
    number = f" (#{before.count(name) + 1})" if name in before else ""
    return f"{ours[1]}: {name}{number}"


class CallbackModule(CallbackBase):  # type: ignore[misc] # ansible-core has no types
    """Writes each task at once, because tests kill runs."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "task_recorder"
    CALLBACK_NEEDS_ENABLED = False

    def __init__(self) -> None:
        super().__init__()
        self._recorded: set[str] = set()
        # A meta task reports no result unless it is skipped, so the next event shows that it ran
        self._meta: Any = None

    def v2_runner_on_ok(self, result: Any) -> None:
        self._record(result.task)

    def v2_runner_on_failed(self, result: Any, **_options: Any) -> None:
        self._record(result.task)

    def v2_runner_on_skipped(self, result: Any) -> None:
        self._meta = None

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self._record(self._meta)
        self._meta = task if task.action == "ansible.builtin.meta" else None

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._record(self._meta)

    def _record(self, task: Any) -> None:
        place = task.get_path() if task else ""
        if place and place not in self._recorded:
            self._recorded.add(place)
            file, _, line = place.rpartition(":")
            if key := task_key(file, int(line)):
                with Path(__file__).with_name("tasks").open("a", encoding="utf-8") as records:
                    records.write(f"{key}{CHECKED if context.CLIARGS.get('check') else ''}\n")
