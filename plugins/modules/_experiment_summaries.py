#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _experiment_summaries
short_description: Internal. Reduce the logs and samples of an experiment's runs to summaries
description:
  - Writes C(summary.json) into the directory of each valid run that has none.
options:
  folder:
    description: The experiment's directory.
    type: path
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
attributes:
  diff_mode:
    support: none
"""

EXAMPLES = "\n# Internal\n"
