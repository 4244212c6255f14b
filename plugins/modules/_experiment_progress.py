#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _experiment_progress
short_description: Internal. Print the result of a run and the progress of its experiment
description:
  - The line has the time left, if it can be forecast.
options:
  folder:
    description: The experiment's directory.
    type: path
    required: true
  run:
    description: The run that has ended, as an entry of the plan.
    type: dict
    required: true
  error:
    description: Why the run has no result.
    type: str
    default: ""
  sizes:
    description: Pairs of a Unix time and the sizes of the inventory groups from then on, beginning with the plan's.
    type: list
    elements: list
    required: true
  prices:
    description:
      - The hourly prices of the C(deployment) with its first sizes, and of one VM of each group.
      - Without them, no cost is printed.
    type: dict
    default: {}
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   left: The number of runs that have no result yet.
