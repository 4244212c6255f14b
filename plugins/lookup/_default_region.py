# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup of the region that the AWS CLI would use."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _default_region
short_description: The region that the AWS CLI would use (internal)
description:
  - This lookup is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
"""

EXAMPLES = r"""
- name: Print the region
  ansible.builtin.debug:
    msg: "{{ lookup('lambdafs.cluster._default_region') }}"
"""

RETURN = r"""
_raw:
  description: The region of the environment or of the selected profile, otherwise C(us-east-1).
  type: list
  elements: str
"""

import os
from typing import Any

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ..plugin_utils.aws_environment import default_region


class LookupModule(LookupBase):  # type: ignore[misc] # ansible-core has no types
    """Read the region from the environment and AWS's configuration files."""

    def run(self, terms: list[str], variables: Any = None, **options: Any) -> list[str]:
        """Return the region.

        Raises:
            AnsibleLookupError: a configuration file cannot be parsed.
        """
        try:
            return [default_region(os.environ)]
        except ValueError as error:
            raise AnsibleLookupError(str(error)) from None
