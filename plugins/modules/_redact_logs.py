#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _redact_logs
short_description: Internal. Remove the secrets from the logs that a benchmark has fetched
description:
  - Hides the secrets of the host's settings and of the state directory.
options:
  path:
    description: The directory on the control node whose files C(*.log) are rewritten.
    type: path
    required: true
  state_dir:
    description: The state directory.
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
