#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _isolated
short_description: Internal. Run a module without the operator's Helm and Git variables
description:
  - Runs a module on the control node without variables such as E(HELM_DRIVER) and E(GIT_DIR), which the keyword
    C(environment) cannot remove. Variables for proxies, CA bundles and credentials are kept.
  - The result, and the support for check mode and diff mode, are those of the module. Its arguments are neither
    returned nor logged, and a failure shows no secret of a setting.
options:
  module:
    description: Fully qualified name of the module.
    type: str
    required: true
  arguments:
    description: Options of the module.
    type: dict
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

RETURN = ""
