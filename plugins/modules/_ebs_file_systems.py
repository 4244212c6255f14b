#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ebs_file_systems
short_description: Internal. Grow the file systems on EBS volumes that were enlarged
description:
  - Finds the disk of each volume, waits until it has its new size, and grows its partition and its mounted XFS or ext4
    file system online. M(community.general.filesystem) performs only the last step.
  - In check mode, the module reports a change for every volume.
requirements:
  - growpart, for volumes with partitions
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  volumes:
    description: The volumes.
    type: list
    elements: dict
    required: true
    suboptions:
      id:
        description: ID of the volume.
        type: str
        required: true
      device:
        description: Device name of the volume's attachment.
        type: str
        required: true
      size_gib:
        description: New size of the volume in GiB.
        type: int
        required: true
  timeout:
    description: Seconds to wait for the new size of each disk.
    type: int
    default: 600
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   grown: IDs of the volumes whose file system was grown.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.vms.file_system_growth import GrowthError, disks, grow


@reports_errors
def main() -> None:
    """Run the module."""
    volume = {
        "id": {"type": "str", "required": True},
        "device": {"type": "str", "required": True},
        "size_gib": {"type": "int", "required": True},
    }
    module = AnsibleModule(
        argument_spec={
            "volumes": {"type": "list", "elements": "dict", "required": True, "options": volume},
            "timeout": {"type": "int", "default": 600},
        },
        supports_check_mode=True,
    )
    volumes, timeout = module.params["volumes"], module.params["timeout"]
    try:
        if not disks(module.run_command):
            module.warn("This host has no disks of its own, so it has no file system to grow")
            volumes = []
        grown = [one["id"] for one in volumes if module.check_mode or grow(one, module.run_command, timeout)]
    except GrowthError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(grown), grown=grown)


if __name__ == "__main__":
    main()
