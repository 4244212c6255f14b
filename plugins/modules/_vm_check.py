#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _vm_check
short_description: Internal. Check a VM for full file systems and a shell that prints at login
description:
  - An unreachable host has no findings. The tasks that need the host report it.
options:
  fail:
    description: Whether a full file system is an error instead of a warning.
    type: bool
    default: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problems: The warnings.
