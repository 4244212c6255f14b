#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _ssh_config
short_description: Internal. Write the SSH configuration for the VMs
description:
  - The file is derived from the inventory, so writing it is not reported as a change.
options:
  directory:
    description: The state directory.
    type: path
    required: true
  connection:
    description: The connection mode.
    type: str
    required: true
  user:
    description: The login user.
    type: str
    required: true
  pinned:
    description: Whether to reject unknown host keys.
    type: bool
    required: true
  bastion:
    description: The jump host of the connection mode V(bastion).
    type: str
    default: ""
  private_file:
    description: Path of the private key.
    type: str
    default: ""
  public_file:
    description: Path of the public key.
    type: str
    default: ""
  public_key:
    description: The public key, which takes precedence over its file.
    type: str
    default: ""
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

RETURN = ""
