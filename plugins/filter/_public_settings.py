# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings that may be stored in the clear."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _public_settings
version_added: 0.3.0
short_description: Hide the values that may be secret (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _input:
    description: Values by the name of their setting.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Print the archive unless its URL has credentials
  ansible.builtin.debug:
    msg: "{{ {'zookeeper_archive': zookeeper_archive} | lambdafs.cluster._public_settings }}"
"""

RETURN = r"""
_value:
  description: The settings, with a placeholder for those values.
  type: dict
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._operation_tags import HIDDEN
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.next_commands import public_settings


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., dict[str, Any]]]:
        """Return the filters by name."""
        return {"_public_settings": partial(public_settings, placeholder=HIDDEN)}
