# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter _openwhisk_image_digests."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _openwhisk_image_digests
version_added: 0.3.0
short_description: Resolve the images of OpenWhisk runtimes to digests (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
positional: registry, findings, installed
options:
  _input:
    description: Families of runtimes, as in OpenWhisk's manifest.
    type: dict
    required: true
  registry:
    description: The registry that replaces each image's own, or an empty string.
    type: str
    required: true
  findings:
    description: The images that M(lambdafs.cluster.openwhisk_images_info) returned.
    type: list
    elements: dict
    required: true
  installed:
    description: The images of the installed release's runtimes.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Print the result
  ansible.builtin.debug:
    msg: "{{ runtimes | lambdafs.cluster._openwhisk_image_digests('', checked.images, []) }}"
"""

RETURN = r"""
_value:
  description: Digests by image name.
  type: dict
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._image_digests import image_digests


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name and function."""
        return {"_openwhisk_image_digests": image_digests}
