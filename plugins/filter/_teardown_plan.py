# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _teardown_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _teardown_plan
version_added: 0.2.0
short_description: Summarize a teardown and group its stages (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: identity, timeout
options:
  _input:
    description: The result of M(lambdafs.cluster.aws_deployment_teardown) in check mode.
    type: dict
    required: true
  identity:
    description: The result of the check of the deployment's identity.
    type: dict
    required: true
  timeout:
    description: The time limit of each stage, in seconds.
    type: int
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ found | lambdafs.cluster._teardown_plan(identity, timeout) }}"
"""

RETURN = r"""
_value:
  description: The lines of the C(overview), the stages in C(batches), and C(has_eks).
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._teardown_plan import teardown_plan


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_teardown_plan": teardown_plan}
