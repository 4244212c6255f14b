#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_server_info
short_description: Internal. Gather information about the NDB installation on a VM
description:
  - Reports how and where the NDB binaries are installed, which are missing, and whether their systemd units were
    started with the files that are currently on disk.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  method:
    description:
      - Installation method for the binaries.
      - V(auto) uses the archive if O(archive_home) is set, otherwise the binaries in the VM's image if it has all of
        them, and otherwise the MySQL packages.
    type: str
    choices: [auto, archive, package, preinstalled]
    default: auto
  programs:
    description: Names of the binaries that the VM needs. With the packages, C(ndbmtd) implies C(ndb_restore).
    type: list
    elements: str
    required: true
  preinstalled_bin_dir:
    description: Directory of the binaries in the VM's image.
    type: path
    default: /usr/local/bin
  preinstalled_base_dir:
    description: Location of MySQL in the VM's image.
    type: path
    default: /usr/local/mysql
  archive_home:
    description: Directory of the unpacked archive. Empty if there is no archive.
    type: str
    default: ''
  require_record:
    description:
      - Whether the archive counts as installed only if C(/etc/lambdafs/installed) says so, as on your own machines.
    type: bool
    default: false
  user:
    description: The user that the NDB processes run as.
    type: str
    default: mysql
  sql_data_dir:
    description: The directory, or the link to one, that is set for the data of an SQL node.
    type: str
  keyring:
    description: The APT keyring file that contains the signing key of the MySQL packages.
    type: str
    default: ''
  package_version:
    description: The version that the MySQL packages should have, if one is set. Another version causes a warning.
    type: str
    default: ''
  upgrading:
    description: Whether packages of another version, and a binary that they have replaced, are reasons for a restart.
    type: bool
    default: false
  data_node:
    description: >-
      Options of M(lambdafs.cluster._ndb_datanode_info). If set, the result of that module is returned as C(data_node).
    type: dict
    suboptions:
      node_id:
        description: ID of the data node.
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
        description: Block device of the data volume, V(auto), or empty for none.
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
  units: {}
extends_documentation_fragment:
  - lambdafs.cluster._vm.files
  - lambdafs.cluster._vm.restart
  - lambdafs.cluster._vm.units
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   method: The installation method, never `auto`.
#   package_version: The oldest version in `server_packages`. Empty if there is none.
#   server_packages: The version of each server that is installed from the MySQL repository. Empty for other methods.
#   held_version: Version to which APT pins these packages. Empty if they are not pinned.
#   base_dir: MySQL's base directory.
#   bin_dir: Directory of the first binary.
#   plugin_dir: Directory of the SQL node's plugins.
#   paths: Current or future path of each binary.
#   missing: Binaries that are not installed.
#   unit_binaries: The path of each binary in its installed unit, if there is one.
#   replaced: The binaries whose unit has them from another installation than the selected one.
#   preinstalled_version: The version of the binaries in the VM's image. Empty for other methods.
#   conflicts: The packages, binaries or unit of another MySQL or MariaDB that prevent the installation of `missing`.
#     Such a `mysqld` does not count as installed.
#   missing_libraries: Shared libraries that the binaries need and that are not installed.
#   library_packages: Packages that provide these libraries, if they are in the VM's package index.
#   library_links: Symbolic links, with their targets, that provide installed libraries under the names that the
#     binaries expect.
#   unfit: Reasons other than missing libraries why binaries cannot run on this VM.
#   apparmor_profiles: The AppArmor profile that confines each binary. Empty if there is none.
#   distribution: ID of the VM's Linux distribution.
#   codename: Codename of the distribution's release.
#   architecture: The VM's architecture, by its Debian name.
#   units: The state of each unit, by unit name. `loaded` is whether systemd has loaded the unit, and `running` whether
#     it has a process. `restart_reasons` lists why the process must be restarted, for example because files have
#     changed since it started. `settled` is whether the unit is active, is enabled at boot, and needs no daemon reload.
#     `command` is the command that started the process, or empty if there is no process.
#   processes: The processes that are MySQL or NDB servers or listen on a TCP port, each with its systemd unit.
#   data_node (with `data_node`): The result of `_ndb_datanode_info`.
#   sql_data_dir (with `sql_data_dir`): MySQL's `datadir`, which is below `sql_data_dir` if that is a link to a
#     directory without MySQL's data.
#   sql_has_data (with `sql_data_dir`): Whether `sql_data_dir` is initialized.
#   fingerprints: The fingerprint of each existing path in `files`, for `differing_files`.
#   memory_mb: The VM's memory in MiB.
#   cpus: Number of CPUs available to the VM.
#   user_exists: Whether `user` exists.
#   apt_key: The keys in `keyring`, in GnuPG's colon-separated format. Empty unless `method` is `package` and MySQL's
#     repository is enabled.
#   pymysql: Whether the Python package `pymysql` is installed.
#   apt: Whether the VM has `apt-get`.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.datanode_disk import OPTIONS, describe_disk
from ..module_utils.ndb.packages import compare_packages
from ..module_utils.ndb.server import METHODS, Layout, describe
from ..module_utils.ndb.sql_directory import is_initialized, sql_data_dir
from ..module_utils.software.tree import is_unpacked
from ..module_utils.vms.fingerprints import fingerprints


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "method": {"type": "str", "choices": list(METHODS), "default": "auto"},
            "programs": {"type": "list", "elements": "str", "required": True},
            "preinstalled_bin_dir": {"type": "path", "default": "/usr/local/bin"},
            "preinstalled_base_dir": {"type": "path", "default": "/usr/local/mysql"},
            "archive_home": {"type": "str", "default": ""},
            "require_record": {"type": "bool", "default": False},
            "user": {"type": "str", "default": "mysql"},
            "keyring": {"type": "str", "default": "", "no_log": False},
            "package_version": {"type": "str", "default": ""},
            "upgrading": {"type": "bool", "default": False},
            "data_node": {"type": "dict", "options": OPTIONS},
            "sql_data_dir": {"type": "str"},
            "units": {"type": "dict", "default": {}},
            "files": {"type": "list", "elements": "str", "default": []},
            "restart_asked_ago": {"type": "float", "default": 0},
        },
        supports_check_mode=True,
    )
    values = module.params
    layout = Layout(
        method=values["method"],
        preinstalled_bin_dir=Path(values["preinstalled_bin_dir"]),
        preinstalled_base_dir=Path(values["preinstalled_base_dir"]),
        archive_home=Path(values["archive_home"]) if values["archive_home"] else None,
        is_unpacked=not values["require_record"] or is_unpacked(Path(values["archive_home"])),
    )
    try:
        found = describe(
            layout,
            values["programs"],
            values["user"],
            values["units"],
            lambda command: "".join(module.run_command(command, check_rc=command[0] == "systemctl")[1:]),
            values["restart_asked_ago"],
            values["keyring"],
        )
        if values["data_node"]:
            found["data_node"] = describe_disk(module, values["data_node"])
    except ValueError as error:
        module.fail_json(msg=str(error))
    if values["sql_data_dir"] is not None:
        found["sql_data_dir"] = sql_data_dir(values["sql_data_dir"])
        found["sql_has_data"] = is_initialized(found["sql_data_dir"])
    if warning := compare_packages(found, values["package_version"], values["upgrading"]):
        module.warn(warning)
    for unit in found["units"].values():
        for line in unit["drift"]:
            module.warn(line)
    module.exit_json(**found, fingerprints=fingerprints(values["files"]))


if __name__ == "__main__":
    main()
