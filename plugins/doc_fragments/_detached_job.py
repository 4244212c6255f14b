# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The options of modules whose work can take hours."""

from __future__ import annotations


class ModuleDocFragment:
    """Work that survives a lost connection."""

    DOCUMENTATION = r"""
options:
  job:
    description:
      - A unique name under which the work runs detached from the connection. The task polls it, prints its progress,
        and reconnects for up to C(lambdafs_ssh_timeout) seconds. A host that stays unreachable fails the task.
      - A host runs one job at a time. A new name kills the job that an interrupted run left behind.
      - Requires root. If empty, the work runs in the module's process.
    type: str
    default: ""
    version_added: 0.2.0
  wait:
    description: Whether to wait for the job. A later task with the same O(job) gets its result.
    type: bool
    default: true
    version_added: 0.2.0
"""
