#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _hadoop_vm_info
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
  links:
    description: Maps each symbolic link to its expected target directory or file.
    type: dict
    default: {}
  files:
    description: Maps each file to its expected checksum, written as V(sha256:) followed by the hex digest.
    type: dict
    default: {}
  packages:
    description: Names of Debian packages that the VM needs.
    type: list
    elements: str
    default: []
  client_address:
    description: If set, the module warns if λFS's client would announce another address to NameNodes.
    type: str
    default: ''
  units: {}
extends_documentation_fragment:
  - lambdafs.cluster._vm.units
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   asked: The options of this call. A role compares them to decide whether it must call the module again.
#   method: The installation method for Hadoop, never `auto`.
#   hadoop_home: Current or future location of Hadoop.
#   configured_home: Location of the Hadoop that login shells use. Empty if the VM was never configured.
#   installed: Whether Hadoop is installed.
#   jdk: The installation method for Java, never `auto`.
#   java_home: Current or future location of Java. Empty if unknown.
#   java_installed: Whether Java is installed.
#   java_offered: Whether APT can install `jdk_package`. `null` if it is not needed, or APT has no package lists.
#   java_options: The options without which the installed Java may crash.
#   library_dirs: Further directories for the native library path. With `ndb_client_home`, those of the archive's
#     libraries that the VM lacks. Otherwise the directory in which the VM's image has `libndbclient.so`, unless Hadoop
#     has it.
#   announced_address: The address that λFS's client announces to NameNodes.
#   routed_address: The address that the routing rule of the role `driver_vm` is written for. Empty if there is no rule.
#   unlinked: The entries of `links` that do not point to their target, or whose target is known to be incomplete.
#   outdated_files: The entries of `files` that are missing or have a different checksum.
#   missing_packages: The entries of `packages` that are not installed.
#   own_clock: Whether the host is allowed to set its clock. A container is not.
#   time_service: The time synchronization unit. Empty if none is running.
#   units: The state of each unit, by unit name. `loaded` is whether systemd has loaded the unit, and `running` whether
#     it has a process. `restart_reasons` lists how the files on disk differ from those that the process was started
#     with. `settled` is whether the unit is active, is enabled at boot, and needs no daemon reload. `command` is the
#     command that started the process, or empty if there is no process.
#   architecture: The processor, as `uname -m` names it.
#   apt: Whether the VM has `apt-get`.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.announced_address import announced_address, mismatch, routed_address
from ..module_utils.file_system.hadoop_vm import (
    JDK_METHODS,
    METHODS,
    Wanted,
    configured_home,
    describe,
    missing_packages,
    outdated,
)
from ..module_utils.file_system.java import NEEDED, needed_options, version_of
from ..module_utils.file_system.native_libraries import added_directories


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
