# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation shared by the EKS and IAM modules."""

from __future__ import annotations


class ModuleDocFragment:
    """The default fragment names a cluster, INFO has notes for info modules, and the others add their options."""

    DOCUMENTATION = r"""
options:
  cluster_name:
    description: Name of the EKS cluster.
    type: str
    required: true
"""

    STATE = r"""
options:
  state:
    description: Whether the resource should exist.
    type: str
    choices: [present, absent]
    default: present
"""

    REPLACE_FAILED = r"""
options:
  replace_failed:
    description:
      - Tags that prove ownership. If the creation or deletion of the resource has failed and it has these tags, it is
        deleted and created again. If it lacks them, the module fails.
    type: dict
    version_added: 0.4.0
"""

    WAIT = r"""
options:
  wait:
    description: Whether to wait until AWS has completed the operation.
    type: bool
    default: true
  wait_timeout:
    description: Maximum time to wait, in seconds.
    type: int
    default: 1800
"""

    INFO = r"""
options: {}
notes:
  - Resources are returned as AWS describes them, with keys in snake_case. Tag and label keys are not converted.
  - Resources that do not exist are omitted, so an empty list means that none exists.
"""
