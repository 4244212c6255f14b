# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Switches the accelerator on."""

from __future__ import annotations

DOCUMENTATION = r"""
name: accelerator
type: aggregate
short_description: Speed up the tasks of this collection by patching ansible-core
version_added: 0.2.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Patches private parts of ansible-core while tasks from this collection's playbooks and roles run, and removes the
    patches for all other tasks. Results are the same with and without it.
  - On a minor version of ansible-core that it was not tested with, or if its self-check fails, it patches nothing and
    prints one warning.
  - C(docs/accelerator.md) lists the patches.
requirements:
  - listed in C(callbacks_enabled)
options:
  switch:
    description:
      - V(off), V(false), V(no) or V(0) turn the accelerator off although it is listed in C(callbacks_enabled).
    type: str
    default: "on"
    env:
      - name: LAMBDAFS_ACCELERATOR
"""

from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.callback import CallbackBase

from ..plugin_utils.accelerator.switch import Accelerator, Unavailable


class CallbackModule(CallbackBase):  # type: ignore[misc] # ansible-core has no types
    """Tells the accelerator which task is about to run."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "lambdafs.cluster.accelerator"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        self.wants_implicit_tasks = True
        self._accelerator: Accelerator | None = None

    def v2_playbook_on_start(self, playbook: Any) -> None:
        try:
            if self._accelerator is None and self._is_wanted():
                self._accelerator = Accelerator()
                self._display.v("The lambdafs.cluster accelerator is on")
        except Unavailable as reason:
            self._disable(reason)

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self._follow(play)

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self._follow(task)

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        """Ansible calls this right before it forks for a task."""
        self._follow(task)
        try:
            if self._accelerator:
                self._accelerator.before_fork(str(task.action))
        except Unavailable as reason:
            self._disable(reason)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        if self._accelerator:
            self._accelerator.remove()

    def _follow(self, play_or_task: Any) -> None:
        if self._accelerator:
            self._accelerator.follow(play_or_task.get_path().rpartition(":")[0])

    def _is_wanted(self) -> bool:
        given = self.get_option("switch")
        try:
            return bool(boolean(given.strip() or "on"))
        except TypeError:
            raise Unavailable(f"found LAMBDAFS_ACCELERATOR={given}, expected on or off") from None

    def _disable(self, reason: Unavailable) -> None:
        self._accelerator, self.disabled = None, True
        self._display.warning(
            f"The lambdafs.cluster accelerator is off: {reason}. The run is slower and gives the same results; "
            "set LAMBDAFS_ACCELERATOR=off to silence this warning."
        )
