#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_datanode_info
short_description: Internal. Gather information about the disk of an NDB data node
description:
  - Reports whether the VM has data of the data node, which data nodes of the cluster have been started before, and
    which disk is the data volume.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  node_id:
    description: ID of the data node, or C(0) if the VM has none.
    type: int
    default: 0
  data_dir:
    description: The C(DataDir) of the data node.
    type: path
    required: true
  known_file:
    description: File that lists the IDs of the data nodes that have been started before.
    type: path
    required: true
  device:
    description:
      - Block device of the data volume.
      - V(auto) selects the disk whose file system has the label O(label), or otherwise the data volume among
        O(attachments) if it is blank. It selects no disk if the node already has its data on another volume.
      - Empty if the VM has no data volume.
    type: str
    default: auto
  attachments:
    description: The block device mappings of the EC2 instance.
    type: list
    elements: dict
    default: []
  label:
    description: Label of the data volume's file system.
    type: str
    default: ndb-data
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   has_data: Whether the data node's directory exists and is not empty.
#   known_ids: Data nodes that have been started before, according to `known_file`.
#   device: Block device of the data volume. Empty if there is none.
#   mount: Source, path, type and options of `data_dir` in `/etc/fstab`. Empty unless `device` is mounted there.
#   room_mb: The MiB that the data node may fill. This is the size of `device`, or without one the free space of the
#     file system of `data_dir`, plus what the node already uses.
#   volume_missing: Whether `/etc/fstab` expects the data volume at `data_dir`, but the VM has no disk for it.
#   temporary: Whether the data node's data is on an instance store, which is erased when the VM stops.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.datanode_disk import OPTIONS, describe_disk


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=OPTIONS, supports_check_mode=True)
    try:
        module.exit_json(**describe_disk(module, module.params))
    except ValueError as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
