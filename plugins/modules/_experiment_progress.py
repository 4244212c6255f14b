#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _experiment_progress
short_description: Internal. Print what an experiment does next, or the result of a run
description:
  - The line for a result has the time left, if it can be forecast.
options:
  folder:
    description: The experiment's directory.
    type: path
    required: true
  point:
    description: The point of the plan for which the deployment changes next.
    type: dict
  scaled:
    description: The new sizes of the inventory groups that are scaled for O(point).
    type: dict
    default: {}
  starts:
    description: The run that starts, as an entry of the plan.
    type: dict
  run:
    description: The run that has ended, as an entry of the plan.
    type: dict
  error:
    description: Why the run has no result.
    type: str
    default: ""
  sizes:
    description: Pairs of a Unix time and the sizes of the inventory groups from then on, beginning with the plan's.
    type: list
    elements: list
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
#   left (with `run`): The number of runs that have no result yet.
