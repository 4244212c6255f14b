#!/usr/bin/python
# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _validate_settings
short_description: Internal. Validate the settings of a deployment before any change
description:
  - Checks the variable names of all hosts and the values of the settings in the role C(lambdafs.cluster.settings), and
    reports all problems at once, one per line.
  - An unknown variable with one of the collection's prefixes (C(lambdafs_), or a role name followed by C(_)) is
    reported, with the closest known name as a suggestion.
  - Values are checked against the role's argument specification, and then against the limits of AWS, ZooKeeper and NDB.
  - Variables from the upstream C(config_aws.yaml) and C(config_eks.yaml) that have no effect here are listed in one
    warning.
  - The SSH key files are read on the control node.
  - Runs entirely on the control node, without connecting to hosts or calling AWS.
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.controller
  - ansible.builtin.action_common_attributes
  - ansible.builtin.action_common_attributes.conn
  - ansible.builtin.action_common_attributes.flow
attributes:
  platform:
    platforms: all
seealso:
  - module: lambdafs.cluster._aws_preflight_info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problems: One line for each problem, with what was found, what was expected and what to do.
#   warnings: Settings that are valid but should be reviewed, such as SSH access from the whole Internet.
