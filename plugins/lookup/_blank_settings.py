# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup of the blank settings that need a value."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _blank_settings
short_description: Blank settings that need a value (internal)
description:
  - This lookup is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
"""

EXAMPLES = r"""
- name: Print the problems
  ansible.builtin.debug:
    msg: "{{ query('lambdafs.cluster._blank_settings') }}"
"""

RETURN = r"""
_raw:
  description: A message for each setting.
  type: list
  elements: str
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils.blank_settings import blank_settings


class LookupModule(LookupBase):  # type: ignore[misc] # ansible-core has no types
    """Check the variables of the current host."""

    def run(self, terms: list[str], variables: Any = None, **options: Any) -> list[str]:
        """Return the messages."""
        return list(blank_settings(variables).values())
