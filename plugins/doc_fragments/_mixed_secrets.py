# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The option of modules whose other options mix secrets with ordinary values."""

from __future__ import annotations


class ModuleDocFragment:
    """The option that MixedSecretsModule adds."""

    DOCUMENTATION = r"""
options:
  hidden:
    description:
      - Texts that the module hides in its messages and diffs. It never returns or logs its arguments.
      - The secrets of the collection's settings are added to these.
    type: list
    elements: str
    default: []
"""
