# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: _experiment
short_description: Internal filters for experiments
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._cpu_use import cpu_facts
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._failure import failure_message
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._results_dir import results_dir_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._build_parts import build_parts
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._capacity import (
    memory_verdict,
    missing_hosts,
    peak_instances,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._tuning import deployment_tuning


class FilterModule:
    """Registers the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "_benchmark_failure": failure_message,
            "_build_parts": build_parts,
            "_cpu_facts": cpu_facts,
            "_deployment_tuning": deployment_tuning,
            "_memory_verdict": memory_verdict,
            "_missing_hosts": missing_hosts,
            "_peak_instances": peak_instances,
            "_results_dir_problem": results_dir_problem,
        }
