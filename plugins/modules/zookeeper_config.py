#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: zookeeper_config
version_added: 0.1.0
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
  - lambdafs.cluster.attributes
"""

EXAMPLES = r"""
- name: Configure the server as one of three members
  lambdafs.cluster.zookeeper_config:
    path: /etc/zookeeper/lambdafs/zoo.cfg
    settings:
      dataDir: /data/zookeeper
      tickTime: 1000
      reconfigEnabled: true
      standaloneEnabled: false
    server_id: 0
    super_password_file: /etc/zookeeper/super-password
    members:
      - server.0=10.0.8.233:2888:3888:participant;2181
      - server.1=10.0.4.113:2888:3888:participant;2181
      - server.2=10.0.14.89:2888:3888:participant;2181
"""

RETURN = r"""
files:
  description: The files and directories that were changed.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils._mixed_secrets import MixedSecretsModule, hide
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.configuration import apply, plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.files import IdentityChanged
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.settings import secrets_of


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
