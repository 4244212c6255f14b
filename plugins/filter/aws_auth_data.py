# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter aws_auth_data."""

from __future__ import annotations

DOCUMENTATION = r"""
name: aws_auth_data
short_description: Add administrators to the aws-auth ConfigMap
version_added: 0.1.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Adds IAM principals as cluster administrators and keeps all other entries.
  - This filter is internal to the collection. Do not use it in your own playbooks.
positional: principals
options:
  _input:
    description: Data of the C(aws-auth) ConfigMap in the C(kube-system) namespace.
    type: dict
    required: true
  principals:
    description: ARNs of IAM roles and users.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Print the data with an additional administrator
  ansible.builtin.debug:
    msg: "{{ map.data | lambdafs.cluster.aws_auth_data(['arn:aws:iam::123456789012:role/operator']) }}"
"""

RETURN = r"""
_value:
  description: The updated ConfigMap data.
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.auth import aws_auth_data


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"aws_auth_data": aws_auth_data}
