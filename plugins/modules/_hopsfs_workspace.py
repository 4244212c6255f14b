#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _hopsfs_workspace
short_description: Internal. Manage the directory in which an experiment works
description:
  - It runs on a driver, and fails without a change if the directory holds something that no experiment created.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  path:
    description: The directory in λFS or HopsFS.
    type: str
    required: true
  state:
    description:
      - V(new) creates the directory, and V(reset) discards what writing runs have left in it.
      - After V(absent), the NameNodes must restart, because their caches still hold the directory.
    type: str
    choices: [new, reset, absent]
    required: true
  levels:
    description: Depth of the tree of empty directories for writing runs.
    type: int
    default: 0
  width:
    description: Directories in each directory of that tree.
    type: int
    default: 0
  environment:
    description: The environment of Hadoop's commands, with C(HADOOP_HOME) and C(HADOOP_CONF_DIR).
    type: dict
    required: true
  login_ca:
    description: The CA with which the certificate of the SQL node is verified.
    type: str
    default: ""
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   inodes: Number of inodes in the whole file system afterwards.
#   free_bytes: Data memory that one replica of new rows can use in NDB.
#   unused_path: A path that no NameNode has cached, and that the next reset deletes.
#   directories (if `state=new`): The tree for writing runs.

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.file_lock import one_at_a_time
from ..module_utils.common.logged_program import CannotStart, run_logged
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.file_system.hopsfs_client_config import WrongConfig, read_database_config
from ..module_utils.file_system.inodes import Inodes
from ..module_utils.file_system.workspace import Workspace, WorkspaceError
from ..module_utils.ndb.sql_connection import SqlError, require_pymysql
from ..module_utils.ndb.usage import read_free_memory

ARGUMENT_SPEC = {
    "path": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["new", "reset", "absent"], "required": True},
    "levels": {"type": "int", "default": 0},
    "width": {"type": "int", "default": 0},
    "environment": {"type": "dict", "required": True},
    "login_ca": {"type": "str", "default": ""},
}
_LOG = Path("/var/log/lambdafs/experiment-workspace.log")
_COMMAND_SECONDS = 3600


def _hdfs(environment: dict[str, str], arguments: Sequence[str]) -> str:
    ran = run_logged([f"{environment['HADOOP_HOME']}/bin/hdfs", "dfs", *arguments], _LOG, _COMMAND_SECONDS, environment)
    return f"it {ran.ending}: {' '.join(ran.lines[-1:])}; see {_LOG}" if ran.code else ""


def _apply(module: AnsibleModule) -> dict[str, Any]:
    params, state = module.params, module.params["state"]
    environment = {name: str(value) for name, value in params["environment"].items()}
    config = read_database_config(Path(environment["HADOOP_CONF_DIR"]))
    inodes = Inodes(config.login(params["login_ca"]), config.database)
    workspace = Workspace(params["path"], params["levels"], params["width"], inodes)
    before = inodes.count()
    changed = workspace.exists() or state == "new"
    if state == "reset":
        changed = workspace.reset(check_mode=module.check_mode)
    elif state == "new" and not module.check_mode:
        workspace.create(partial(_hdfs, environment))
    elif not module.check_mode:
        workspace.remove()
    after = inodes.count()
    return {
        "changed": changed,
        "inodes": after,
        "free_bytes": read_free_memory(inodes.server),
        "unused_path": workspace.unused_path(),
        "diff": {"before": {"inodes": before}, "after": {"inodes": after}},
        **({"directories": workspace.tree} if state == "new" else {}),
    }


@reports_errors
def main() -> None:
    """Run and report."""
    module = MixedSecretsModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    require_pymysql(module)
    try:
        with one_at_a_time(module, module.params["environment"]["HADOOP_CONF_DIR"]):
            module.exit_json(**_apply(module))
    except (CannotStart, SqlError, WorkspaceError, WrongConfig) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
