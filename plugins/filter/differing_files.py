# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter for the files of a service: which of them have to be written."""

from __future__ import annotations

DOCUMENTATION = r"""
name: differing_files
version_added: 0.2.0
short_description: Tell which files a VM was not seen to have as they should be
positional: seen
description:
  - Compares text, owner, group and mode on the control node, so that a VM whose files are right is not asked again.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _input:
    description: The files, as M(lambdafs.cluster.vm_files) takes them; where no owner is given, it is root.
    type: list
    elements: dict
    required: true
  seen:
    description: C(fingerprints) of M(lambdafs.cluster.ndb_server_info) or M(lambdafs.cluster.zookeeper_server_info).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Write the files, unless they are right
  lambdafs.cluster.vm_files:
    files: "{{ files }}"
  when: files | lambdafs.cluster.differing_files(server.fingerprints) | length > 0
"""

RETURN = r"""
_value:
  description: Paths of those that differ, or were not seen.
  type: list
  elements: str
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import differing_files


class FilterModule:
    """The filter by its name."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name and function."""
        return {"differing_files": differing_files}
