# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the modules share that look at the servers of their own VM."""

from __future__ import annotations


class ModuleDocFragment:
    """UNITS and FILES are what to look at, RESTART is whether a restart was asked for."""

    UNITS = r"""
options:
  units:
    description:
      - The files of each unit, by the unit's name.
      - A unit copies them to a directory of its own name in C(/run) before it starts.
    type: dict
    default: {}
"""

    FILES = r"""
options:
  files:
    description: Paths of files and directories whose RV(fingerprints) are wanted.
    type: list
    elements: str
    default: []
    version_added: 0.2.0
"""

    RESTART = r"""
options:
  restart_asked_ago:
    description:
      - Seconds since a restart was asked for; V(0) where none was.
      - A process that is older has to be restarted.
    type: float
    default: 0
    version_added: 0.2.0
"""
