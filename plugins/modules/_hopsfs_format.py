#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _hopsfs_format
short_description: Internal. Format the λFS or HopsFS namespace in NDB once
description:
  - Runs C(hdfs namenode -format -nonInteractive) on a VM that has the software, unless the database named in its
    configuration files is already formatted. Formatting erases every inode.
  - If the distribution contains only the λFS NameNode, which C(hdfs namenode) does not support, the module runs that
    class by name instead.
  - A database counts as formatted if it contains a file system ID or a root inode. To prevent two runs from both
    formatting, the check is repeated under a database lock and a file lock. The command holds the file lock until it
    exits.
  - An interrupted format is recorded in the database and repeated by the next run, provided that no inode has been
    created since.
  - The exit code of the command is not a reliable result, so the module also searches the output for errors and
    verifies that the database is formatted. The output is saved to a log file with the password masked.
author:
  - lambdafs.cluster developers (@lambdafs)
requirements:
  - PyMySQL
options:
  hadoop_home:
    description: Directory of the Hadoop distribution, which contains C(bin/hdfs).
    type: path
    required: true
  conf_dir:
    description:
      - Directory that contains C(hdfs-site.xml).
      - The credentials for the SQL node are read from the files in this directory, which the command also uses.
    type: path
    required: true
  database:
    description: The database to format. The module fails if the configuration files name a different one.
    type: str
    required: true
  reformat:
    description: Whether to format a database that is already formatted. This erases all inodes.
    type: bool
    default: false
  shared_with:
    description: Name of another system that uses the same database. If set, a formatted database is never reformatted.
    type: str
    default: ""
  environment:
    description: Environment variables of the command, such as E(JAVA_HOME).
    type: dict
    default: {}
  ignored_errors:
    description: Regular expressions for output lines that look like errors but are harmless.
    type: list
    elements: str
    default: []
  login_ca:
    description: CA certificate file used to verify the SQL node's certificate.
    type: path
  log_dir:
    description: Directory for the log file C(format-TIME.log).
    type: path
    default: /var/log/lambdafs
  lock_file:
    description: File that is locked while the command runs.
    type: path
    default: /run/lambdafs-format.lock
  timeout:
    description: Timeout for the command, in seconds.
    type: float
    default: 300
  lock_timeout:
    description: Seconds to wait for another run that is formatting the database or changing the schema.
    type: float
    default: 600
  patience:
    description: Seconds to keep retrying after transient database errors, such as those during a node restart.
    type: float
    default: 60
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   formatted: Whether the database was already formatted before the module ran.
#   schema_outdated (when the module fails for that reason, which it does before any change): The database needs
#     formatting, but `ndb_schema` must run with `before_format` first.
#   inodes: Number of inodes before the module ran.
#   log: Path of the log file with the command's output. Empty if the command was not run.
#   output: The last lines of the output.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.logged_program import CannotStart
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.file_system.hopsfs_client_config import WrongConfig
from ..module_utils.file_system.hopsfs_format import FormatFailed, Refused, SchemaOutdated, run_module
from ..module_utils.ndb.schema.lock import LockLost
from ..module_utils.ndb.sql_connection import SqlError


@reports_errors
def main() -> None:
    """Run and report."""
    module = MixedSecretsModule(
        argument_spec={
            "hadoop_home": {"type": "path", "required": True},
            "conf_dir": {"type": "path", "required": True},
            "database": {"type": "str", "required": True},
            "reformat": {"type": "bool", "default": False},
            "shared_with": {"type": "str", "default": ""},
            "environment": {"type": "dict", "default": {}},
            "ignored_errors": {"type": "list", "elements": "str", "default": []},
            "login_ca": {"type": "path"},
            "log_dir": {"type": "path", "default": "/var/log/lambdafs"},
            "lock_file": {"type": "path", "default": "/run/lambdafs-format.lock"},
            "timeout": {"type": "float", "default": 300},
            "lock_timeout": {"type": "float", "default": 600},
            "patience": {"type": "float", "default": 60},
        },
        supports_check_mode=True,
    )
    try:
        result = run_module(module)
    except SchemaOutdated as error:
        module.fail_json(msg=str(error), schema_outdated=True)
    except (CannotStart, FormatFailed, LockLost, Refused, SqlError, WrongConfig) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
