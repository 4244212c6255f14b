#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_hosts_check
short_description: Internal. Check the playbook, inventory and settings for the user's own machines
description:
  - Fails for playbooks, tags and settings that are only for AWS, and for groups that cannot form a deployment.
options:
  scope:
    description: The result of M(lambdafs.cluster._validate_scope) for the playbook.
    type: dict
    required: true
  directory:
    description: The state directory.
    type: path
    required: true
  is_repeated:
    description: Whether an earlier playbook of this run has checked the settings, and then added its own.
    type: bool
    default: false
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   settings: For each host of the deployment, the settings that name its address, index, ports and directories.
#   storage: For each data node, the device or the directory that would hold its data.
#   paths: For each host, the files and directories that its tiers would write.
