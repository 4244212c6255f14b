# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Prepare directories for their move to a VM's data volume."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _data_volume
short_description: Internal. Prepare directories for their move to a VM's data volume
description:
  - Returns the disk of the volume and the bind mounts that are missing, and copies what those would hide to the volume,
    which must be mounted. A directory that is in use stays where it is, with a warning.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  attachments:
    description: The block device mappings of the EC2 instance.
    type: list
    elements: dict
    required: true
  directories:
    description: The systemd unit that uses each directory, or an empty string.
    type: dict
    required: true
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.tiers import DATA_DEVICE
from ..module_utils.ndb.data_volume import mount_of
from ..module_utils.vms.data_volume import LABEL, OPTIONS, Host, find_device, plan_mounts, prepare


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "attachments": {"type": "list", "elements": "dict", "required": True},
            "directories": {"type": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    host = Host(lambda command: module.run_command(list(command), check_rc=True)[1])
    volumes = {one["device_name"]: one["ebs"]["volume_id"] for one in module.params["attachments"]}
    try:
        device = find_device(host, {"id": volumes.get(DATA_DEVICE, ""), "device": DATA_DEVICE})
        mounts, warnings = plan_mounts(host, module.params["directories"]) if device else ([], [])
        for mount in [] if module.check_mode else mounts:
            prepare(host, mount, lambda *pair: module.run_command(["diff", "-rq", *map(str, pair)])[0] == 0)
    except (OSError, ValueError) as error:
        module.fail_json(msg=str(error))
    for warning in warnings:
        module.warn(warning)
    module.exit_json(
        changed=bool(mounts),
        mounts=mounts,
        volume={"device": device, "label": LABEL, "path": str(host.root), "fstype": "xfs", "opts": OPTIONS},
        is_mounted=bool(device and mount_of(device, host.root)),
    )


if __name__ == "__main__":
    main()
