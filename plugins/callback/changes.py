# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Prints the changes, failures and long-running tasks of a run."""

from __future__ import annotations

DOCUMENTATION = r"""
name: changes
type: stdout
short_description: Print only changes, failures and long-running tasks
version_added: 0.2.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Prints one line for each changed task with its hosts or items.
  - Prints the name of a play before its first output, or when it has run for five seconds.
  - Prints failures, warnings, diffs and debug output in the same way as P(ansible.builtin.default#callback).
  - Omits the deprecation warning that M(amazon.aws.iam_role) returns for every call in this collection's roles.
  - Prints the name and elapsed time of a long-running task every 30 seconds.
  - Omits the changes within each run of an experiment, which prints one line of its own, and reports a long-running
    task there every 10 minutes.
  - Warns that C(--start-at-task) skips the playbooks' checks.
  - With C(-v) or higher, behaves like P(ansible.builtin.default#callback).
extends_documentation_fragment:
  - default_callback
  - result_format_callback
requirements:
  - set as stdout in configuration
"""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from time import monotonic
from typing import Any

from ansible import constants, context
from ansible.playbook import task_include
from ansible.plugins.callback.default import CallbackModule as Default

from ..module_utils.common.advice import abridged

_PAUSE = 30.0
# A play that is shorter and prints nothing has only found that it has nothing to do
_LONG_PLAY = 5.0
_ROUTINE_PAUSE = 600.0
# A variable of the tasks whose changes are too routine to print
_ROUTINE = "_is_routine"
_MOST_NAMED = 6
_UNUSED_RESULT = "iam_role.assume_role_policy_document_raw"
_START_AT_TASK = (
    "--start-at-task skips the checks before that task, including those that set facts for later tasks; if a "
    "variable is undefined, use --tags instead, or run the whole playbook"
)


class CallbackModule(Default):  # type: ignore[misc] # ansible-core has no types
    """The default callback without unchanged and skipped results."""

    CALLBACK_NAME = "lambdafs.cluster.changes"

    def __init__(self) -> None:
        super().__init__()
        self._at = ("", 0.0)
        self._is_routine = False
        self._ended = threading.Event()
        self._telling = threading.Lock()
        self._heading = ""
        self._play_began = 0.0
        self._changes: dict[str, dict[str, None]] = {}  # changed hosts or items by task, not yet printed

    def set_options(self, *arguments: Any, **options: Any) -> None:
        """Set the options, and hide unchanged and skipped results."""
        super().set_options(*arguments, **options)
        if self._display.verbosity == 0:
            self.set_option("display_ok_hosts", False)
            self.set_option("display_skipped_hosts", False)

    def v2_playbook_on_start(self, playbook: Any) -> None:
        super().v2_playbook_on_start(playbook)
        if context.CLIARGS.get("start_at_task"):  # no task can warn: it would be skipped
            self._display.warning(_START_AT_TASK)
        if self._display.verbosity == 0:
            for target in (self._tell_waits, self._tell_long_plays):
                threading.Thread(target=target, daemon=True).start()

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._ended.set()
        self._tell_changes()
        super().v2_playbook_on_stats(stats)

    def v2_playbook_on_play_start(self, play: Any) -> None:
        if self._display.verbosity > 0:
            super().v2_playbook_on_play_start(play)
        else:
            self._tell_changes()
            self._play = play
            with self._telling:
                self._heading, self._play_began = f"== {play.get_name().strip()}", monotonic()

    def v2_playbook_on_no_hosts_matched(self) -> None:
        if self._display.verbosity > 0:
            super().v2_playbook_on_no_hosts_matched()

    def v2_playbook_on_include(self, included_file: Any) -> None:
        if self._display.verbosity > 0:
            super().v2_playbook_on_include(included_file)

    def v2_runner_retry(self, result: Any) -> None:
        if self._display.verbosity > 0:
            super().v2_runner_retry(result)

    def v2_runner_on_ok(self, result: Any) -> None:
        if self._display.verbosity == 0 and isinstance(result.task, task_include.TaskInclude):
            return
        self._drop_unavoidable_deprecation(result)
        if not self._is_noted(result):
            with self._hearing(result):
                super().v2_runner_on_ok(result)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        self._drop_unavoidable_deprecation(result)
        if not self._is_noted(result):
            with self._hearing(result):
                super().v2_runner_item_on_ok(result)

    @staticmethod
    def host_label(result: Any) -> str:
        """The host and delegate names. Ansible has the delegate's address only as an unrendered template."""
        host, delegate = result.host.get_name(), result.task.delegate_to
        return f"{host} -> {delegate}" if delegate and delegate != host else str(host)

    def _drop_unavoidable_deprecation(self, result: Any) -> None:
        """The roles do not use that result, and ansible_deprecation_warnings has no effect on a module's warnings."""
        is_ours = result.task.get_name().startswith("lambdafs.cluster.")
        if self._display.verbosity == 0 and is_ours and all(_UNUSED_RESULT in str(one) for one in result.deprecations):
            result.result.pop("deprecations", None)

    def _is_noted(self, result: Any) -> bool:
        """Record a change for the task's summary line, unless it has more output to print."""
        if self._display.verbosity > 0 or not result.is_changed() or self._run_is_verbose(result) or result.task.diff:
            return False
        self._handle_warnings_and_exception(result)
        is_summary = result.task.loop and "results" in result.result  # each item was already reported
        if not is_summary and not self._is_routine:
            self._tell_heading()
            item, host = self._get_item_label(result.result), self.host_label(result)
            place = item if host == "localhost" and isinstance(item, str) and not result.task.no_log else host
            self._changes.setdefault(result.task.get_name().strip(), {})[place] = None
        return True

    @contextmanager
    def _hearing(self, result: Any) -> Iterator[None]:
        """Show an unchanged result if it has debug output or warnings."""
        hidden = not self.get_option("display_ok_hosts")
        says = self._run_is_verbose(result) or bool(result.result.get("warnings") or result.result.get("deprecations"))
        self.set_option("display_ok_hosts", not hidden or says)
        yield
        self.set_option("display_ok_hosts", not hidden)

    def _task_start(self, task: Any, prefix: str | None = None) -> None:
        if not self._play.strategy.endswith("free"):  # with free, other hosts may still run the task
            self._tell_changes()
        super()._task_start(task, prefix)
        self._at = (task.get_name().strip(), monotonic())
        self._is_routine = _ROUTINE in task.get_vars()

    def _print_task_banner(self, task: Any) -> None:
        self._tell_heading()
        self._tell_changes()
        super()._print_task_banner(task)

    def _tell_heading(self, after: float = 0) -> None:
        """Print the play's name once, if it has run for that many seconds."""
        with self._telling:
            if self._heading and monotonic() - self._play_began >= after:
                self._display.display(self._heading)
                self._heading = ""

    def _tell_long_plays(self) -> None:
        while not self._ended.wait(_LONG_PLAY / 10):
            self._tell_heading(_LONG_PLAY)

    def _tell_changes(self) -> None:
        changes, self._changes = self._changes, {}
        for task, places in changes.items():
            line = f"changed: {task.removeprefix('lambdafs.cluster.')} [{abridged([*places], _MOST_NAMED)}]"
            self._display.display(line, color=constants.COLOR_CHANGED)

    def _tell_waits(self) -> None:
        """Report long-running tasks until the run ends."""
        while not self._ended.wait(_PAUSE - (monotonic() - self._at[1]) % _PAUSE):
            name, since = self._at
            seconds = int(monotonic() - since)
            is_due = not self._is_routine or (seconds >= _ROUTINE_PAUSE and seconds % _ROUTINE_PAUSE < _PAUSE)
            if name and seconds >= _PAUSE and is_due:
                self._tell_heading()
                self._display.display(f"still running after {seconds // 60}:{seconds % 60:02}: {name}")
