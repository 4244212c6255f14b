"""An Ansible callback that records which tasks of roles and playbooks ran, and how long each launch took.

tools/shards.py copies it into a directory, beside the files that it writes, and names that directory in
ANSIBLE_CALLBACK_PLUGINS. It imports nothing of the checkout, so it also works with the installed collection.
"""

from __future__ import annotations

import os
import re
import time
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


def _process_start() -> float:
    """The time at which this process started. Ansible parses a playbook before it loads the callbacks."""
    ticks = int(Path("/proc/self/stat").read_text(encoding="utf-8").rpartition(")")[2].split()[19])
    return time.time() - time.clock_gettime(time.CLOCK_BOOTTIME) + ticks / os.sysconf("SC_CLK_TCK")


class CallbackModule(CallbackBase):  # type: ignore[misc] # ansible-core has no types
    """Writes at each task, because tests kill runs."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "task_recorder"
    CALLBACK_NEEDS_ENABLED = False

    def __init__(self) -> None:
        super().__init__()
        self._recorded: set[str] = set()
        # A meta task reports no result unless it is skipped, so the next event shows that it ran
        self._meta: Any = None
        self._start = _process_start()

    def v2_runner_on_ok(self, result: Any) -> None:
        self._record(result.task)

    def v2_runner_on_failed(self, result: Any, **_options: Any) -> None:
        self._record(result.task)

    def v2_runner_on_skipped(self, result: Any) -> None:
        self._meta = None

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self._record(self._meta)
        self._meta = task if task.action == "ansible.builtin.meta" else None
        self._record_launch()

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._record(self._meta)
        self._record_launch()

    def _record_launch(self) -> None:
        start = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(self._start))
        selection = (",".join(sorted(context.CLIARGS.get(name) or ())) for name in ("args", "tags", "skip_tags"))
        mode = "check" if context.CLIARGS.get("check") else "run"
        line = "\t".join([start, f"{time.time() - self._start:.1f}", *selection, mode])
        Path(__file__).with_name("launches").joinpath(f"{start}-{os.getpid()}").write_text(
            f"{line}\n", encoding="utf-8"
        )

    def _record(self, task: Any) -> None:
        place = task.get_path() if task else ""
        if place and place not in self._recorded:
            self._recorded.add(place)
            file, _, line = place.rpartition(":")
            if key := task_key(file, int(line)):
                with Path(__file__).with_name("tasks").open("a", encoding="utf-8") as records:
                    records.write(f"{key}{CHECKED if context.CLIARGS.get('check') else ''}\n")
