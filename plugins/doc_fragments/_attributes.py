# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared documentation of check mode, diff mode and idempotency."""

from __future__ import annotations


class ModuleDocFragment:
    """DOCUMENTATION is for modules that change state, INFO for read-only ones, CONTROLLER for action plugins."""

    DOCUMENTATION = r"""
options: {}
attributes:
  check_mode:
    description: Can run in check mode.
    support: full
  idempotent:
    description: A second run with the same arguments changes nothing.
    support: full
  diff_mode:
    description: Returns details on what has changed.
    support: full
"""

    # ansible-test reads string literals only
    INFO = r"""
options: {}
attributes:
  check_mode:
    description: Can run in check mode.
    support: full
  idempotent:
    description: A second run with the same arguments changes nothing.
    support: full
  diff_mode:
    description: Returns details on what has changed.
    support: none
    details:
      - The module makes no changes.
"""

    CONTROLLER = r"""
options: {}
attributes:
  action:
    support: full
  async:
    support: none
  become:
    support: none
  bypass_host_loop:
    support: none
  check_mode:
    support: full
  connection:
    support: none
  delegation:
    support: none
  diff_mode:
    support: none
"""
