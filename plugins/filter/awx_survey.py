# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter awx_survey."""

from __future__ import annotations

DOCUMENTATION = r"""
name: awx_survey
short_description: Build an AWX survey from argument specs
version_added: 0.2.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Each question takes its type, choices and description from the role's option. It has no default, so an unanswered
    question sets no variable.
  - This filter is internal to the collection. Do not use it in your own playbooks.
positional: options, required
options:
  _input:
    description: Names of the variables to prompt for, in question order.
    type: list
    elements: str
    required: true
  options:
    description: Argument specs by variable name.
    type: dict
    required: true
  required:
    description: Names of the variables that are required to launch the job.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Prompt for the number of clients
  awx.awx.job_template:
    name: scale
    survey_enabled: true
    survey_spec: "{{ ['lambdafs_client_count'] | lambdafs.cluster.awx_survey(options) }}"
"""

RETURN = r"""
_value:
  description: The survey specification.
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.survey import awx_survey


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"awx_survey": awx_survey}
