#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _support_bundle
short_description: Internal. Write the support bundle
description:
  - Removes the secrets from the collected evidence, and writes it to one archive on the control node.
options:
  path:
    description: The archive.
    type: path
    required: true
  state_dir:
    description: The state directory, whose secrets are removed from the files.
    type: path
    required: true
  max_bytes:
    description: Maximum size of all files together.
    type: int
    required: true
  registered:
    description: The variable with each host's evidence. The control node has that of Kubernetes.
    type: str
    required: true
  status:
    description: The status report, or empty.
    type: dict
    required: true
  problems:
    description: Why the status report is incomplete.
    type: list
    elements: str
    default: []
  collections:
    description: The version of each collection.
    type: dict
    default: {}
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   missing: What could not be collected, and why.
