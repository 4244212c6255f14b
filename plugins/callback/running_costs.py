# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Prints what a failed run leaves running."""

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
  - These playbooks are C(site), C(start), C(scale), C(experiment), C(upgrade) and C(renew). It also reports on
    C(benchmark).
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
from collections.abc import Mapping
from typing import Any

from ansible import constants, context
from ansible.plugins.callback import CallbackBase

# The fact in which a playbook identifies its deployment
_FACT = "__lambdafs_billed_deployment"


class CallbackModule(CallbackBase):  # type: ignore[misc] # ansible-core has no types
    """Remembers the deployment of a run, and reports on it unless the run succeeds."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "lambdafs.cluster.running_costs"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        self._deployment: Mapping[str, str] | None = None
        self._prices: dict[str, Any] = {}
        self._passed_preflight = False
        self._pid = os.getpid()
        # Ansible sends no event after Ctrl-C or an error that aborts the playbook
        atexit.register(self._report)

    def v2_runner_on_ok(self, result: Any) -> None:
        action = result.task.action
        if action == "ansible.builtin.set_fact" and not context.CLIARGS.get("check"):
            self._deployment = result.result.get("ansible_facts", {}).get(_FACT, self._deployment)
        elif action == "lambdafs.cluster.aws_preflight_info":
            self._passed_preflight = True
        elif action == "lambdafs.cluster.aws_prices_info":
            self._prices = result.result.get("prices") or self._prices

    def v2_playbook_on_stats(self, stats: Any) -> None:
        summaries = [stats.summarize(host) for host in stats.processed]
        if any(summary["failures"] or summary["unreachable"] for summary in summaries):
            self._report()
        self._deployment = None

    def _report(self) -> None:
        deployment, self._deployment = self._deployment, None
        if deployment is None or os.getpid() != self._pid:
            return
        # Imported here so that a successful run does not pay for it
        from ansible_collections.lambdafs.cluster.plugins.plugin_utils.failure_report import failure_report

        lines = failure_report(deployment, self._prices, self._passed_preflight, context.CLIARGS)
        if lines:
            self._display.display("\n".join(lines), color=constants.COLOR_WARN, stderr=True)
