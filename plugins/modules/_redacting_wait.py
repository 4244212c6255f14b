#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _redacting_wait
short_description: Internal. Tell a module which secrets to hide, and reconnect
description:
  - No task names this action. C(meta/runtime.yml) routes modules to it.
author:
  - lambdafs.cluster developers (@lambdafs)
"""

EXAMPLES = "\n# Internal\n"
