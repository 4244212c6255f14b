#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: hadoop_vm_info
version_added: 0.1.0
short_description: Internal. Gather information about the Hadoop installation on a VM
description:
  - Reports how and where Hadoop and Java are installed, which archives are not yet unpacked, which service synchronizes
    the clock, and whether the systemd units were started with the files that are currently on disk.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  method:
    description:
      - Installation method for Hadoop.
      - V(auto) uses the installation in the VM's image if there is one, and otherwise the archive.
    type: str
    choices: [auto, archive, preinstalled]
    default: auto
  preinstalled_home:
    description: Location of Hadoop in the VM's image.
    type: path
    required: true
  archive_home:
    description: Path of the symbolic link to the unpacked Hadoop archive.
    type: path
    required: true
  jdk:
    description:
      - Installation method for Java.
      - V(auto) uses the archive if O(jdk_archive_home) is set, otherwise an installed Java 8, and otherwise a
        package.
    type: str
    choices: [auto, archive, package, preinstalled]
    default: auto
  jdk_preinstalled_home:
    description: Location of an installed Java. If empty, Java 8 is searched on C(PATH) and in C(/usr/lib/jvm).
    type: str
    default: ''
  jdk_archive_home:
    description: Path of the symbolic link to the unpacked JDK archive. Empty if there is no archive.
    type: str
    default: ''
  jdk_package:
    description: The package that provides Java.
    type: str
    default: openjdk-8-jdk-headless
  ndb_client_home:
    description: Path of the symbolic link to the unpacked archive of NDB's client library. Empty if there is none.
    type: str
    default: ''
    version_added: 0.10.0
  links:
    description: Maps each symbolic link to its expected target directory or file.
    type: dict
    default: {}
  files:
    description: Maps each file to its expected checksum, written as V(sha256:) followed by the hex digest.
    type: dict
    default: {}
    version_added: 0.2.0
  packages:
    description: Names of Debian packages that the VM needs.
    type: list
    elements: str
    default: []
    version_added: 0.2.0
  client_address:
    description: If set, the module warns if λFS's client would announce another address to NameNodes.
    type: str
    default: ''
    version_added: 0.7.0
  units: {}
extends_documentation_fragment:
  - lambdafs.cluster.vm.units
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: Gather information about the Hadoop installation
  lambdafs.cluster.hadoop_vm_info:
    preinstalled_home: /home/ubuntu/repos/hops/hadoop-dist/target/hadoop-3.2.0.2-RC0
    archive_home: /opt/hadoop-hopsfs
  register: vm
"""

RETURN = r"""
asked:
  description: The options of this call. A role compares them to decide whether it must call the module again.
  returned: success
  type: dict
  version_added: 0.2.0
method:
  description: The installation method for Hadoop, never V(auto).
  returned: success
  type: str
hadoop_home:
  description: Current or future location of Hadoop.
  returned: success
  type: str
configured_home:
  description: Location of the Hadoop that login shells use. Empty if the VM was never configured.
  returned: success
  type: str
  version_added: 0.3.0
installed:
  description: Whether Hadoop is installed.
  returned: success
  type: bool
jdk:
  description: The installation method for Java, never V(auto).
  returned: success
  type: str
java_home:
  description: Current or future location of Java. Empty if unknown.
  returned: success
  type: str
java_installed:
  description: Whether Java is installed.
  returned: success
  type: bool
java_offered:
  description: Whether APT can install O(jdk_package). V(null) if it is not needed, or APT has no package lists.
  returned: success
  type: bool
  version_added: 0.7.0
java_options:
  description: The options without which the installed Java may crash.
  returned: success
  type: list
  elements: str
  version_added: 0.10.0
library_dirs:
  description:
    - Further directories for the native library path.
    - With O(ndb_client_home), those of the archive's libraries that the VM lacks. Otherwise the directory in which the
      VM's image has C(libndbclient.so), unless Hadoop has it.
  returned: success
  type: list
  elements: str
  version_added: 0.10.0
announced_address:
  description: The address that λFS's client announces to NameNodes.
  returned: success
  type: str
  version_added: 0.7.0
routed_address:
  description: The address that the routing rule of the role C(driver_vm) is written for. Empty if there is no rule.
  returned: success
  type: str
  version_added: 0.7.0
unlinked:
  description: The entries of O(links) that do not point to their target, or whose target is known to be incomplete.
  returned: success
  type: list
  elements: str
outdated_files:
  description: The entries of O(files) that are missing or have a different checksum.
  returned: success
  type: list
  elements: str
  version_added: 0.2.0
missing_packages:
  description: The entries of O(packages) that are not installed.
  returned: success
  type: list
  elements: str
  version_added: 0.2.0
own_clock:
  description: Whether the host is allowed to set its clock. A container is not.
  returned: success
  type: bool
time_service:
  description: The time synchronization unit. Empty if none is running.
  returned: success
  type: str
units:
  description:
    - The state of each unit, by unit name.
    - C(loaded) is whether systemd has loaded the unit, and C(running) whether it has a process. C(restart_reasons)
      lists how the files on disk differ from those that the process was started with.
    - C(settled) is whether the unit is active, is enabled at boot, and needs no daemon reload.
    - C(command) is the command that started the process, or empty if there is no process.
  returned: success
  type: dict
  sample: {hopsfs-namenode.service: {running: true, settled: true, restart_reasons: []}}
architecture:
  description: The processor, as C(uname -m) names it.
  returned: success
  type: str
  sample: x86_64
  version_added: 0.8.0
apt:
  description: Whether the VM has C(apt-get).
  returned: success
  type: bool
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._announced_address import (
    announced_address,
    mismatch,
    routed_address,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._java import (
    NEEDED,
    needed_options,
    version_of,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_vm import (
    JDK_METHODS,
    METHODS,
    Wanted,
    configured_home,
    describe,
    missing_packages,
    outdated,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.native_libraries import added_directories


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "method": {"type": "str", "choices": list(METHODS), "default": "auto"},
            "preinstalled_home": {"type": "path", "required": True},
            "archive_home": {"type": "path", "required": True},
            "jdk": {"type": "str", "choices": list(JDK_METHODS), "default": "auto"},
            "jdk_preinstalled_home": {"type": "str", "default": ""},
            "jdk_archive_home": {"type": "str", "default": ""},
            "jdk_package": {"type": "str", "default": "openjdk-8-jdk-headless"},
            "ndb_client_home": {"type": "str", "default": ""},
            "links": {"type": "dict", "default": {}},
            "files": {"type": "dict", "default": {}},
            "packages": {"type": "list", "elements": "str", "default": []},
            "client_address": {"type": "str", "default": ""},
            "units": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    values = module.params
    wanted = Wanted(
        method=values["method"],
        preinstalled_home=Path(values["preinstalled_home"]),
        archive_home=Path(values["archive_home"]),
        jdk=values["jdk"],
        jdk_preinstalled_home=Path(values["jdk_preinstalled_home"]) if values["jdk_preinstalled_home"] else None,
        jdk_archive_home=Path(values["jdk_archive_home"]) if values["jdk_archive_home"] else None,
        jdk_package=values["jdk_package"],
    )
    found = describe(
        wanted,
        values["links"],
        values["units"],
        lambda unit: module.run_command(["systemctl", "show", unit], check_rc=True)[1],
        module.run_command(["systemd-detect-virt", "--quiet", "--container"])[0] == 0,
    )
    for unit in found["units"].values():
        for line in unit["drift"]:
            module.warn(line)
    version, update = version_of(Path(found["java_home"])) if found["java_installed"] else (0, 0)
    if version not in (0, NEEDED):
        module.warn(
            f"{found['java_home']} is Java {version}, expected Java {NEEDED}, which upstream's Hadoop needs: correct "
            "the software bundle or the driver_vm_jdk settings, unless your build supports this version"
        )
    announced = announced_address()
    if values["client_address"] and (warning := mismatch(announced, values["client_address"])):
        module.warn(warning)
    packages, listing = values["packages"], ""
    if packages and found["apt"]:
        query = ["dpkg-query", "--show", "--showformat=${Package} ${db:Status-Abbrev}\\n"]
        listing = module.run_command([*query, *packages])[1]
    client = Path(values["ndb_client_home"]) if values["ndb_client_home"] else None
    module.exit_json(
        **found,
        java_options=needed_options(version, update),
        library_dirs=[str(place) for place in added_directories(Path(found["hadoop_home"]), client)],
        asked=values,
        announced_address=announced,
        routed_address=routed_address(),
        configured_home=configured_home(),
        outdated_files=outdated(values["files"], module.sha256),
        missing_packages=missing_packages(packages, listing),
    )


if __name__ == "__main__":
    main()
