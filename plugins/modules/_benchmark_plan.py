# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of _benchmark_plan, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _benchmark_plan
short_description: Internal. Check the settings of a benchmark run, and evaluate them once
description:
  - Fails if a setting is invalid, or if the control node cannot store the results.
options:
  name:
    description: The benchmark.
    type: str
    required: true
  system:
    description: The file system to run it on.
    type: str
    required: true
  settings:
    description: Settings of the role C(benchmark) by their names without its prefix.
    type: dict
    required: true
  paths_file:
    description: A file that must exist on the control node; empty for none.
    type: str
    required: true
  results_dir:
    description: The directory on the control node that gets the run's directory.
    type: str
    required: true
  recorded:
    description: A regular expression for the names of the variables that the manifest records.
    type: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   menu: What to enter at the utility's prompts, as the filter benchmark_plan returns it.
#   is_measured: Whether the benchmark measures something, instead of preparing it.
#   workload: The content of workload.yaml; empty unless the benchmark reads it.
#   recorded: The variables for the manifest, without secrets.
