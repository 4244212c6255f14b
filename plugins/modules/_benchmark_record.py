# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of _benchmark_record, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _benchmark_record
short_description: Internal. Decide whether a benchmark run is valid, and write its manifest
description:
  - Also stores the logs of HopsFS's NameNodes, and removes the secrets from all NameNodes' logs.
  - Prints what the results lack. An invalid run does not fail the module.
options:
  path:
    description: The run's directory on the control node, with the fetched files.
    type: path
    required: true
  state_dir:
    description: The state directory, whose secrets are removed too.
    type: path
    required: true
  facts:
    description: The entries of the manifest that do not follow from O(evidence). The plan's command is redacted.
    type: dict
    required: true
  evidence:
    description: The results of the run's tasks, as the class C(Evidence) lists them.
    type: dict
    required: true
  max_failed_percent:
    description: Percentage of failed operations above which the run is invalid.
    type: float
    required: true
  cpu_tiers:
    description: The VMs of each tier whose CPU use is recorded.
    type: dict
    required: true
attributes:
  check_mode:
    support: none
  diff_mode:
    support: none
  idempotent:
    support: none
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   phase: How far the leader got; `ended` if it has finished.
#   problems: Why the run is invalid.
#   namenode_cache: Whether the NameNodes cached metadata; null if that is unknown.
