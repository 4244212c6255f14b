# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _own_group."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _own_group
version_added: 0.3.0
short_description: Select the security group of a deployment's VMs (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: name, cluster_name
options:
  _input:
    description: The deployment's security groups, from M(lambdafs.cluster.aws_deployment_info).
    type: list
    elements: dict
    required: true
  name:
    description: The configured name of the group.
    type: str
    required: true
  cluster_name:
    description: Name of the deployment.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ security_groups | lambdafs.cluster._own_group('lambda-fs-security-group', 'lambdafs') }}"
"""

RETURN = r"""
_value:
  description: The group; empty if it does not exist.
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._resources import select_group


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_own_group": select_group}
