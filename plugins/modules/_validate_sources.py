#!/usr/bin/python
# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _validate_sources
short_description: Internal. Check that no setting is defined where it would be ignored
description:
  - Fails if a C(group_vars) or C(host_vars) file has settings of this collection and is in a directory where Ansible
    does not read it, or is hidden by another, as C(all.yml) is by a directory C(all). Also fails if C(-e) has text
    outside of a value.
  - Warns if a setting for the whole deployment is set for one group or host only, if two files in the checkout's
    C(group_vars) set it, and if Ansible skips a file that is encrypted or has an unknown extension.
  - M(lambdafs.cluster._validate_settings) includes these checks.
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
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problems: One line for each problem, with what was found, what was expected and what to do.
#   warnings: One line for each file whose settings may be ignored, or apply to only some hosts.
