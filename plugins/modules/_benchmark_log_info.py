# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of benchmark_log_info, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _benchmark_log_info
short_description: Internal. Count the failed operations of a benchmark run
description:
  - Reads the fetched logs of the leader and the followers on the control node, and reports whether the run is valid.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  path:
    description: Directory with the results of one run.
    type: path
    required: true
  warmup_trials:
    description: Number of trials at the start of each log that are skipped.
    type: int
    default: 0
  max_failed_percent:
    description: Percentage of failed operations above which the run is invalid.
    type: float
    default: 1.0
  manifest:
    description:
      - The keys C(plan), C(config), C(workload) and C(outcome) of the run's manifest.
      - With them, a measurement is valid only if every VM finished, it took the configured time, and it has latencies.
    type: dict
    default: {}
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   operations: Numbers of `successful` and `failed` operations on all VMs; empty if the logs have no counts.
#   problems: Why the run is invalid; empty for a valid run.
