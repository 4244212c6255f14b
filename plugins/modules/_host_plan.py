#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _host_plan
short_description: Internal. Plan the work of a role on one host
description:
  - Evaluates the role's settings, inspects the host, and returns the plan. Changes nothing.
  - The plan's type is documented beside its function in C(module_utils).
  - The plan has secrets, so no callback gets it. An error shows no value from Ansible Vault and no secret
    part of a setting.
options:
  name:
    description: The plan. C(PLANS) in the action plugin names its function.
    type: str
    required: true
  check:
    description: Whether to validate all of the role's settings, and to fail if the host cannot run the role.
    type: bool
    default: false
  files:
    description:
      - The role's files by name, in the order in which they are written.
      - Each has a C(path) and a C(template) or a file to C(copy), or is an entry for M(lambdafs.cluster._vm_files).
    type: dict
    default: {}
  inputs:
    description: What the plan needs besides the settings and the inventory.
    type: dict
    default: {}
  render:
    description: If false, the result only describes the host, and settings that only the files need are not evaluated.
    type: bool
    default: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"
