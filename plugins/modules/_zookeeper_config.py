#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _zookeeper_config
short_description: Internal. Write the configuration of a ZooKeeper server
description:
  - Creates the server's directories, and writes C(zoo.cfg), C(myid) and, before the first start, the member list.
  - Changes the owner of existing data to the server's user, for example after root has started a server.
  - Generates the password of the ZooKeeper super user on the VM, in a file that only root can read, and writes its
    digest to C(zoo.cfg). The password never appears in arguments, results or diffs.
  - ZooKeeper rewrites C(zoo.cfg) when its membership changes. The member list that the file points to is preserved, and
    a different order of settings does not count as a change.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  path:
    description: Path of C(zoo.cfg).
    type: path
    required: true
  settings:
    description: Settings of C(zoo.cfg), except the member list and the super user's digest.
    type: dict
    required: true
  server_id:
    description: The server's ID.
    type: int
    required: true
  data_log_dir:
    description: Directory of the transaction logs, if they are not in C(dataDir).
    type: path
  super_password_file:
    description: Path of the file with the super user's password.
    type: path
    required: true
  members:
    description:
      - Initial server lines, for a server that is not serving.
      - If omitted, ZooKeeper manages the list that C(zoo.cfg) points to.
    type: list
    elements: str
  owner:
    description: Owner of the directories and of all files except the super user's password.
    type: str
    default: zookeeper
  group:
    description: Group of those directories and files.
    type: str
    default: zookeeper
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   files: The files and directories that were changed.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule, hide
from ..module_utils.zookeeper.configuration import apply, plan
from ..module_utils.zookeeper.files import IdentityChanged
from ..module_utils.zookeeper.settings import secrets_of


@reports_errors
def main() -> None:
    """Plan, write, report."""
    module = MixedSecretsModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "settings": {"type": "dict", "required": True},
            "server_id": {"type": "int", "required": True},
            "data_log_dir": {"type": "path"},
            "super_password_file": {"type": "path", "required": True, "no_log": False},
            "members": {"type": "list", "elements": "str"},
            "owner": {"type": "str", "default": "zookeeper"},
            "group": {"type": "str", "default": "zookeeper"},
        },
        supports_check_mode=True,
    )
    hide(module, secrets_of(module.params["settings"]))  # hide only the secrets in results
    try:
        files = plan(module.params)
    except (IdentityChanged, ValueError, KeyError) as error:
        module.fail_json(msg=str(error))
    changes = apply(module, module.params, files)
    changed = [file for file in files if str(file.path) in changes]
    module.exit_json(changed=bool(changes), files=changes, diff=[file.diff for file in changed])


if __name__ == "__main__":
    main()
