# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared options of the modules that inspect the servers on a VM."""

from __future__ import annotations


class ModuleDocFragment:
    """UNITS and FILES select what to inspect, RESTART describes a requested restart."""

    UNITS = r"""
options:
  units:
    description:
      - Maps each systemd unit name to the unit's files.
      - Before it starts, a unit copies these files to a directory in C(/run) that is named after the unit.
    type: dict
    default: {}
"""

    FILES = r"""
options:
  files:
    description: Paths of the files and directories to return in C(fingerprints).
    type: list
    elements: str
    default: []
"""

    RESTART = r"""
options:
  restart_asked_ago:
    description:
      - Seconds since a restart was requested, or V(0) if none was requested.
      - A process that was started before the request needs a restart.
    type: float
    default: 0
"""
