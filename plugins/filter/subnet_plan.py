# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter subnet_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: subnet_plan
short_description: Plan the subnets to create or update
version_added: 0.1.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Compares the configured subnets with the deployment's existing subnets.
  - This filter is internal to the collection. Do not use it in your own playbooks.
positional: found, zones, cluster, tags
options:
  _input:
    description: CIDR blocks of the subnets, under the keys C(public) and C(private).
    type: dict
    required: true
  found:
    description: The deployment's subnets, as returned by M(lambdafs.cluster.aws_deployment_info).
    type: list
    elements: dict
    required: true
  zones:
    description: Names of the Availability Zones. Public and private subnets are each assigned to them round-robin.
    type: list
    elements: str
    required: true
  cluster:
    description: Name of the deployment.
    type: str
    required: true
  tags:
    description: Tags for all resources of the deployment.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Print the subnets that would be created or updated
  ansible.builtin.debug:
    msg: "{{ cidrs | lambdafs.cluster.subnet_plan([], ['us-east-1a'], 'lambdafs', {}) }}"
  vars:
    cidrs: {public: [10.0.0.0/20], private: []}
"""

RETURN = r"""
_value:
  description: The subnets to create or update, each with C(cidr), C(zone), C(public) and C(tags).
  type: list
  elements: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.subnet_plan import subnet_plan


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"subnet_plan": subnet_plan}
