#!/usr/bin/python
# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: validate_sources
short_description: Internal. Check that no setting is defined where it would be ignored
version_added: 0.2.0
description:
  - Fails if a C(group_vars) or C(host_vars) file has settings of this collection and is in a directory where Ansible
    does not read it, or is hidden by another, as C(all.yml) is by a directory C(all). Also fails if C(-e) has text
    outside of a value.
  - Warns if a setting for the whole deployment is set for one group or host only, if two files in the checkout's
    C(group_vars) set it, and if Ansible skips a file that is encrypted or has an unknown extension.
  - M(lambdafs.cluster.validate_settings) includes these checks.
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes.controller
  - ansible.builtin.action_common_attributes
  - ansible.builtin.action_common_attributes.conn
  - ansible.builtin.action_common_attributes.flow
attributes:
  platform:
    platforms: all
"""

EXAMPLES = r"""
- name: Check that no setting is ignored
  lambdafs.cluster.validate_sources:
"""

RETURN = r"""
problems:
  description: One line for each problem, with what was found, what was expected and what to do.
  returned: always
  type: list
  elements: str
warnings:
  description: One line for each file whose settings may be ignored, or apply to only some hosts.
  returned: always
  type: list
  elements: str
"""
