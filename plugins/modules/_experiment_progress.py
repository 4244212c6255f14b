#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _experiment_progress
short_description: Internal. Print the result of a run and the progress of its experiment
version_added: 0.9.0
description:
  - This module is internal to the collection's roles and may change in any release.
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
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: Report a run
  lambdafs.cluster._experiment_progress:
    folder: "{{ planned.folder }}"
    run: "{{ planned.plan.systems.lambdafs.sizes[0].runs[0] }}"
    sizes: [[1767225600, {client_lambdafs: 0, client_hopsfs: 0, namenode_hopsfs: 0}]]
"""

RETURN = r"""
left:
  description: The number of runs that have no result yet.
  returned: success
  type: int
"""
