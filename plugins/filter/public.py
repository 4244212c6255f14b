# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Registers the public filters. In _internal.py, its DOCUMENTATION would hide the YAML file that documents each."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ..module_utils.benchmark.config import benchmark_config, benchmark_workload
from ..module_utils.benchmark.manifest import benchmark_manifest
from ..module_utils.benchmark.plan import benchmark_plan, benchmark_problems

FUNCTIONS: list[Callable[..., Any]] = [
    benchmark_config,
    benchmark_manifest,
    benchmark_plan,
    benchmark_problems,
    benchmark_workload,
]


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the functions by filter name."""
        return {function.__name__: function for function in FUNCTIONS}
