# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The on-disk state of a data node, as modules return it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..vms.state import read_text
from .data_volume import INSTANCE_DATA, data_volume, is_temporary, is_volume_missing, mount_of, size_bytes
from .datanode_state import has_file_system, known_ids
from .disk_usage import room_bytes

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

OPTIONS: dict[str, dict[str, Any]] = {
    "node_id": {"type": "int", "default": 0},
    "data_dir": {"type": "path", "required": True},
    "known_file": {"type": "path", "required": True},
    "device": {"type": "str", "default": "auto"},
    "attachments": {"type": "list", "elements": "dict", "default": []},
    "label": {"type": "str", "default": "ndb-data"},
}


def describe_disk(module: AnsibleModule, values: Mapping[str, Any]) -> dict[str, Any]:
    """What the module `_ndb_datanode_info` returns for the values of OPTIONS.

    Raises:
        ValueError: the data volume cannot be determined, or the file of known nodes cannot be read.
    """
    data_dir = Path(values["data_dir"])
    instance_data = read_text(INSTANCE_DATA) or ""

    def run(command: Sequence[str]) -> str:
        output: str = module.run_command(list(command), check_rc=True)[1]
        return output

    has_data = has_file_system(data_dir, values["node_id"])
    device, warning = data_volume(
        values["device"], run, instance_data, values["label"], has_data, values["attachments"]
    )
    if warning:
        module.warn(warning)
    return {
        # A data volume counts with its full size, as in the check before it is created
        "room_mb": (size_bytes(device, run) if device else room_bytes(data_dir)) >> 20,
        "has_data": has_data,
        "known_ids": known_ids(Path(values["known_file"])),
        "device": device,
        "mount": mount_of(device, data_dir) if device else [],
        "volume_missing": is_volume_missing(device, data_dir, values["label"]),
        "temporary": has_data and is_temporary(data_dir, run, instance_data),
    }
