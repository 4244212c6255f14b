#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ndb_server_info
version_added: 0.1.0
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
    version_added: 0.9.0
  user:
    description: The user that the NDB processes run as.
    type: str
    default: mysql
  sql_data_dir:
    description: The directory, or the link to one, that is set for the data of an SQL node.
    type: str
    version_added: 0.8.0
  keyring:
    description: The APT keyring file that contains the signing key of the MySQL packages.
    type: str
    default: ''
    version_added: 0.2.0
  package_version:
    description: The version that the MySQL packages should have, if one is set. Another version causes a warning.
    type: str
    default: ''
    version_added: 0.6.0
  upgrading:
    description: Whether packages of another version, and a binary that they have replaced, are reasons for a restart.
    type: bool
    default: false
    version_added: 0.6.0
  data_node:
    description: >-
      Options of M(lambdafs.cluster.ndb_datanode_info). If set, the result of that module is returned as RV(data_node).
    type: dict
    version_added: 0.2.0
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
      label:
        description: Label of the data volume's file system.
        type: str
        default: ndb-data
  units: {}
extends_documentation_fragment:
  - lambdafs.cluster.vm.files
  - lambdafs.cluster.vm.restart
  - lambdafs.cluster.vm.units
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: Gather information about the data node's binary and unit
  lambdafs.cluster.ndb_server_info:
    programs: [ndbmtd]
    units:
      ndb-datanode.service: [/etc/systemd/system/ndb-datanode.service]
  register: server
"""

RETURN = r"""
method:
  description: The installation method, never V(auto).
  returned: success
  type: str
package_version:
  description: The oldest version in RV(server_packages). Empty if there is none.
  returned: success
  type: str
  version_added: 0.2.0
server_packages:
  description: The version of each server that is installed from the MySQL repository. Empty for other methods.
  returned: success
  type: dict
  sample: {mysql-cluster-community-data-node: 8.4.7}
  version_added: 0.6.0
held_version:
  description: Version to which APT pins these packages. Empty if they are not pinned.
  returned: success
  type: str
  version_added: 0.2.0
base_dir:
  description: MySQL's base directory.
  returned: success
  type: str
bin_dir:
  description: Directory of the first binary.
  returned: success
  type: str
plugin_dir:
  description: Directory of the SQL node's plugins.
  returned: success
  type: str
paths:
  description: Current or future path of each binary.
  returned: success
  type: dict
  sample: {ndbmtd: /opt/mysql-cluster-9.7.4-linux-x86_64/bin/ndbmtd}
missing:
  description: Binaries that are not installed.
  returned: success
  type: list
  elements: str
conflicts:
  description: >-
    The packages, binaries or unit of another MySQL or MariaDB that prevent the installation of RV(missing). Such a
    C(mysqld) does not count as installed.
  returned: success
  type: list
  elements: str
  sample: [mariadb-client, mariadb-server]
  version_added: 0.7.0
missing_libraries:
  description: Shared libraries that the binaries need and that are not installed.
  returned: success
  type: list
  elements: str
library_packages:
  description: Packages that provide these libraries, if they are in the VM's package index.
  returned: success
  type: list
  elements: str
  sample: [libaio1t64]
  version_added: 0.2.0
library_links:
  description: >-
    Symbolic links, with their targets, that provide installed libraries under the names that the binaries expect.
  returned: success
  type: dict
  sample: {/usr/lib/x86_64-linux-gnu/libaio.so.1: libaio.so.1t64}
  version_added: 0.2.0
unfit:
  description: Reasons other than missing libraries why binaries cannot run on this VM.
  returned: success
  type: list
  elements: str
  sample: ["mysqld needs GLIBC_2.38, which the VM's libc.so.6 lacks"]
  version_added: 0.2.0
apparmor_profiles:
  description: The AppArmor profile that confines each binary. Empty if there is none.
  returned: success
  type: dict
  sample: {mysqld: usr.sbin.mysqld}
  version_added: 0.2.0
distribution:
  description: ID of the VM's Linux distribution.
  returned: success
  type: str
  sample: ubuntu
  version_added: 0.2.0
codename:
  description: Codename of the distribution's release.
  returned: success
  type: str
  sample: noble
  version_added: 0.2.0
architecture:
  description: The VM's architecture, by its Debian name.
  returned: success
  type: str
  sample: amd64
  version_added: 0.2.0
units:
  description:
    - The state of each unit, by unit name.
    - C(loaded) is whether systemd has loaded the unit, and C(running) whether it has a process. C(restart_reasons)
      lists why the process must be restarted, for example because files have changed since it started.
    - C(settled) is whether the unit is active, is enabled at boot, and needs no daemon reload.
    - C(command) is the command that started the process, or empty if there is no process.
  returned: success
  type: dict
  sample: {ndb-datanode.service: {running: true, settled: true, restart_reasons: []}}
processes:
  description: The processes that are MySQL or NDB servers or listen on a TCP port, each with its systemd unit.
  returned: success
  type: list
  elements: dict
  sample: [{pid: 612, name: mysqld, unit: mysql.service, ports: [3306, 33060]}]
  version_added: 0.2.0
data_node:
  description: The result of M(lambdafs.cluster.ndb_datanode_info).
  returned: with O(data_node)
  type: dict
  version_added: 0.2.0
sql_data_dir:
  description: MySQL's C(datadir), which is below O(sql_data_dir) if that is a link to a directory without MySQL's data.
  returned: with O(sql_data_dir)
  type: str
  version_added: 0.8.0
sql_has_data:
  description: Whether RV(sql_data_dir) is initialized.
  returned: with O(sql_data_dir)
  type: bool
  version_added: 0.10.0
fingerprints:
  description: The fingerprint of each existing path in O(files), for P(lambdafs.cluster.differing_files#filter).
  returned: success
  type: dict
  sample: {/etc/example: {state: directory, sha256: "", owner: root, group: root, mode: "0755"}}
  version_added: 0.2.0
memory_mb:
  description: The VM's memory in MiB.
  returned: success
  type: int
cpus:
  description: Number of CPUs available to the VM.
  returned: success
  type: int
user_exists:
  description: Whether O(user) exists.
  returned: success
  type: bool
apt_key:
  description:
    - The keys in O(keyring), in GnuPG's colon-separated format.
    - Empty unless RV(method) is V(package) and MySQL's repository is enabled.
  returned: success
  type: str
  version_added: 0.2.0
pymysql:
  description: Whether the Python package C(pymysql) is installed.
  returned: success
  type: bool
apt:
  description: Whether the VM has C(apt-get).
  returned: success
  type: bool
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._packages import compare_packages
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_directory import is_initialized, sql_data_dir
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.datanode_disk import OPTIONS, describe_disk
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.server import METHODS, Layout, describe
from ansible_collections.lambdafs.cluster.plugins.module_utils.software._tree import is_unpacked
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import fingerprints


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
