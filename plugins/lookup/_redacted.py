# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup of a value without secrets."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _redacted
short_description: A value without the secrets of the host's settings (internal)
description:
  - This lookup is internal to the collection's roles and may change in any release.
options:
  value:
    description: A text, or data with texts.
    type: raw
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
"""

EXAMPLES = r"""
- name: Print the options
  ansible.builtin.debug:
    msg: "{{ lookup('lambdafs.cluster._redacted', value=benchmark_java_options) }}"
"""

RETURN = r"""
_raw:
  description: The value, with a placeholder for each secret.
  type: list
  elements: raw
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils.secret_values import for_sharing


class LookupModule(LookupBase):  # type: ignore[misc] # ansible-core has no types
    """Redact by the variables of the current host."""

    def run(self, terms: list[str], variables: Any = None, **options: Any) -> list[Any]:
        """Return the value."""
        return [for_sharing(self._templar, self._loader).values(options["value"])]
