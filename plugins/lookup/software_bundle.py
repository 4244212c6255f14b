# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup of the archives of a software bundle."""

from __future__ import annotations

DOCUMENTATION = r"""
name: software_bundle
version_added: 0.2.0
short_description: List the archives of a software bundle
description:
  - Reads the C(SHA256SUMS) file of a bundle. A bundle is specified as in C(lambdafs_software).
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _terms:
    description: Directories or URLs of bundles. Relative paths are resolved against the working directory.
    type: list
    elements: str
    required: true
  tags:
    description:
      - The C(Software:*) tags of a deployment. If the bundle that they record no longer exists, the lookup prints a
        warning and returns the recorded archives.
    type: dict
    default: {}
    version_added: 0.5.0
"""

EXAMPLES = r"""
- name: Print the archives of a bundle
  ansible.builtin.debug:
    msg: "{{ lookup('lambdafs.cluster.software_bundle', '~/lambdafs-software') }}"
"""

RETURN = r"""
_raw:
  description: For each bundle, the C(source) and C(checksum) of each archive by file name.
  type: list
  elements: dict
"""

from typing import Any

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase
from ansible.utils.display import Display

from ..module_utils.software.bundle import BundleError, read_bundle
from ..module_utils.software.selection import vanished_bundle


class LookupModule(LookupBase):  # type: ignore[misc] # ansible-core has no types
    """Read software bundles."""

    def run(self, terms: list[str], variables: Any = None, **options: Any) -> list[dict[str, dict[str, str]]]:
        """Return the archives of each bundle.

        Raises:
            AnsibleLookupError: a bundle cannot be used.
        """
        return [_read(term, options.get("tags", {})) for term in terms]


def _read(location: str, tags: dict[str, str]) -> dict[str, dict[str, str]]:
    try:
        return read_bundle(location)
    except BundleError as error:
        if recorded := vanished_bundle(error, location, tags):
            Display().warning(f"{error} before you add an instance. The existing ones keep their software")
            return recorded
        raise AnsibleLookupError(str(error)) from None
