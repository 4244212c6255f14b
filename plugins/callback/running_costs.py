# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Handles the early end of a run: prints what it leaves running, and turns off an experiment's caches."""

from __future__ import annotations

DOCUMENTATION = r"""
name: running_costs
type: aggregate
short_description: Print what a failed deployment leaves running, and what it costs
version_added: 0.2.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - When a playbook that can add billed resources fails, loses a host or is interrupted, lists the deployment's billed
    AWS resources with their cost per hour, and the commands to continue, stop or tear down. The report goes to standard
    error.
  - A hangup, as from a closed terminal, interrupts the run like Ctrl-C. The report then goes to redirected output and
    to Ansible's C(log_path). Under C(nohup), the run continues.
  - These playbooks are C(site), C(start), C(scale), C(experiment), C(upgrade) and C(renew). It also reports on
    C(benchmark).
  - If C(experiment) ends in one of these ways while NameNodes have its metadata cache on, the callback first restarts
    them with the deployment's settings. It runs another C(ansible-playbook) for that, with the same variables.
  - Prints nothing after a successful run, in check mode, for other playbooks, or if nothing is billed.
  - Queries AWS only after a failure, with the credentials of the control node's environment.
  - The commands repeat the run's inventory and extra variables. Values that may be secret are replaced by shell
    variables, and confirmations are omitted. In a job of AWX, the report names job templates instead.
requirements:
  - enable in configuration, with C(callbacks_enabled = lambdafs.cluster.running_costs)
  - boto3
"""

import atexit
import os
import signal
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ansible import constants, context
from ansible.plugins.callback import CallbackBase

# The fact in which a playbook identifies its deployment
_FACT = "__lambdafs_billed_deployment"
# The fact in which an experiment identifies it while a metadata cache is on
_CACHE_FACT = "__lambdafs_cached_deployment"
_STDOUT = 1
_STDERR = 2


class CallbackModule(CallbackBase):  # type: ignore[misc] # ansible-core has no types
    """Remembers the deployment of a run, and reports on it unless the run succeeds."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "lambdafs.cluster.running_costs"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        self._deployment: Mapping[str, str] | None = None
        self._cached: Mapping[str, str] = {}
        self._prices: dict[str, Any] = {}
        self._passed_preflight = False
        self._unreachable: set[str] = set()
        self._pid = os.getpid()
        self._terminals = [stream for stream in (_STDOUT, _STDERR) if os.isatty(stream)]
        # Ansible sends no event after Ctrl-C or an error that aborts the playbook
        atexit.register(self._report)

    def v2_playbook_on_start(self, playbook: Any) -> None:
        if signal.getsignal(signal.SIGHUP) == signal.SIG_DFL:
            signal.signal(signal.SIGHUP, self._interrupt)

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        # Python discards a KeyboardInterrupt in a hook of a fork or an import. Ansible has then removed its handler, so
        # a second Ctrl-C would end the run like a kill
        if signal.getsignal(signal.SIGINT) == signal.SIG_DFL:
            raise KeyboardInterrupt

    def v2_runner_on_unreachable(self, result: Any) -> None:
        if not result.task.ignore_unreachable:
            self._unreachable.add(result.host.get_name())

    def v2_runner_on_ok(self, result: Any) -> None:
        self._unreachable.discard(result.host.get_name())  # an experiment uses its driver again
        action = result.task.action
        if action == "ansible.builtin.set_fact" and not context.CLIARGS.get("check"):
            facts = result.result.get("ansible_facts", {})
            self._deployment = facts.get(_FACT, self._deployment)
            self._cached = facts.get(_CACHE_FACT, self._cached)
        elif action == "lambdafs.cluster._aws_preflight_info":
            self._passed_preflight |= not result.result.get("problems")
        elif action == "lambdafs.cluster._aws_prices_info":
            self._prices = result.result.get("prices") or self._prices

    def v2_playbook_on_stats(self, stats: Any) -> None:
        if self._unreachable or any(stats.summarize(host)["failures"] for host in stats.processed):
            self._report()
        self._deployment = None

    def _interrupt(self, _number: int, _frame: object) -> None:
        """Handle a hangup like Ctrl-C. Writing to the closed terminal would fail, so its streams are replaced."""
        signal.signal(signal.SIGHUP, signal.SIG_IGN)  # the shell and the kernel each send one
        if _STDOUT in self._terminals:
            os.dup2(os.open(os.devnull, os.O_WRONLY), _STDOUT)
        if _STDERR in self._terminals:
            os.dup2(_STDOUT, _STDERR)
        signal.raise_signal(signal.SIGINT)

    def _report(self) -> None:
        deployment, self._deployment = self._deployment, None
        cached, self._cached = self._cached, {}
        if os.getpid() != self._pid:
            return
        # Imported here so that a successful run does not pay for them
        if cached:
            from ..plugin_utils.interrupted_experiment import turn_caches_off

            turn_caches_off(cached, context.CLIARGS, self._say)
        if deployment is not None:
            from ..plugin_utils.failure_report import failure_report

            if lines := failure_report(deployment, self._prices, self._passed_preflight, context.CLIARGS):
                self._say("\n".join(lines))

    def _say(self, text: str) -> None:
        with suppress(OSError):  # the terminal may have been closed after Ctrl-C
            self._display.display(text, color=constants.COLOR_WARN, stderr=True)
