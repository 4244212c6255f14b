#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _zookeeper_copy
short_description: Internal. Save all znodes to a file, or restore them
description:
  - Saves and restores the data and ACLs of every znode, regardless of its read permissions.
  - Ephemeral znodes, TTL znodes and C(/zookeeper) are not saved.
  - Container znodes are restored as regular znodes.
  - M(community.general.znode) reads or writes one znode per task, and does not handle ACLs.
author:
  - lambdafs.cluster developers (@lambdafs)
requirements:
  - kazoo
options:
  state:
    description:
      - V(saved) writes the file.
      - V(restored) creates the missing znodes. Znodes that are not in the file are not changed.
    type: str
    choices: [saved, restored]
    required: true
  path:
    description: The file on the VM.
    type: path
    required: true
  hosts:
    description: Servers to connect to, C(host:port) separated by commas.
    type: str
    default: localhost:2181
  super_password_file:
    description: File with the password of the ZooKeeper super user, who can read and write every znode.
    type: path
    required: true
  overwrite:
    description:
      - Whether V(restored) overwrites existing znodes whose data or ACLs differ from the file.
      - If disabled and such znodes exist, the module fails without making changes.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for a session.
    type: float
    default: 15
extends_documentation_fragment:
  - lambdafs.cluster._attributes
attributes:
  diff_mode:
    support: none
    details:
      - Znode data may be secret.
  idempotent:
    support: partial
    details:
      - With O(state=saved) the file is always written.
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   znodes: Number of znodes in the file, or in check mode the number it would contain.
#   created (with `state=restored`): Paths that were created, or would be created in check mode.
#   overwritten (with `state=restored`): Paths whose data or ACLs were overwritten, or would be overwritten in check
#     mode.

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.zookeeper.copy import CopyClient, DamagedCopy, KazooCopy, compare, load, read_tree, save
from ..module_utils.zookeeper.kazoo import ConnectionFailed, require_kazoo, session

_SHOWN = 5


def restore(module: AnsibleModule, client: CopyClient, path: Path) -> dict[str, Any]:
    """Restore the znodes from the file, and return the module's result."""
    wanted = load(path)
    missing, differing = compare(client, wanted)
    if differing and not module.params["overwrite"]:
        names = ", ".join(znode.path for znode in differing[:_SHOWN])
        module.fail_json(
            msg=(
                f"{len(differing)} znodes differ from the backup in data or permissions ({names}), expected none: "
                "confirm that they may be overwritten"
            )
        )
    if not module.check_mode:
        client.write(missing, differing)
    return {
        "changed": bool(missing or differing),
        "znodes": len(wanted),
        "created": [znode.path for znode in missing],
        "overwritten": [znode.path for znode in differing],
    }


@reports_errors
def main() -> None:
    """Save or restore, and report."""
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["saved", "restored"], "required": True},
            "path": {"type": "path", "required": True},
            "hosts": {"type": "str", "default": "localhost:2181"},
            "super_password_file": {"type": "path", "required": True, "no_log": False},
            "overwrite": {"type": "bool", "default": False},
            "timeout": {"type": "float", "default": 15},
        },
        supports_check_mode=True,
    )
    require_kazoo(module)
    values = module.params
    path = Path(values["path"])
    try:
        password = Path(values["super_password_file"]).read_text(encoding="utf-8").strip()
        with session(values["hosts"], values["timeout"], password) as connection:
            client = KazooCopy(connection)
            if values["state"] == "restored":
                result = restore(module, client, path)
            else:
                znodes = read_tree(client)
                if not module.check_mode:
                    save(path, znodes)
                result = {"changed": True, "znodes": len(znodes)}
    except (ConnectionFailed, DamagedCopy, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
