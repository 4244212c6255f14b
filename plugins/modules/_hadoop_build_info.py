# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Identify the build of Hadoop on a VM."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _hadoop_build_info
short_description: Internal. Identify the build of Hadoop on a VM
description:
  - Returns the checksum of Hadoop's own jars, the jars that contain the client, and how the installation differs from
    the selected one.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  system:
    description: The file system of the VM, which is returned unchanged.
    type: str
    required: true
  home:
    description: The Hadoop distribution to inspect. The default is the one that login shells use.
    type: path
  homes:
    description: Candidate directories of the selected distribution. The first one that contains C(bin/hdfs) counts.
    type: list
    elements: path
    default: []
  links:
    description: Maps the symbolic link of each selected archive to its expected target.
    type: dict
    default: {}
  keep:
    description: A distribution that is reported as unrecorded instead of outdated if it is in use but not selected.
    type: str
    default: ''
  program:
    description: A jar whose checksum is returned too.
    type: path
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.hadoop_build import compare_build, describe_build, library_checksums, shaded_libraries
from ..module_utils.file_system.hadoop_vm import configured_home


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "system": {"type": "str", "required": True},
            "home": {"type": "path"},
            "homes": {"type": "list", "elements": "path", "default": []},
            "links": {"type": "dict", "default": {}},
            "keep": {"type": "str", "default": ""},
            "program": {"type": "path"},
        },
        supports_check_mode=True,
    )
    given = module.params
    home = given["home"] or configured_home()
    if not home:
        module.exit_json(changed=False, home="")
    try:
        module.exit_json(
            changed=False,
            system=given["system"],
            program_checksum=(given["program"] and module.sha256(given["program"])) or "",
            shaded=shaded_libraries(Path(home)) if given["program"] else [],
            libraries=library_checksums(Path(home)) if given["program"] else {},
            **describe_build(Path(home)),
            **compare_build(Path(home), [*map(Path, given["homes"])], given["links"], given["keep"]),
        )
    except OSError as error:
        module.fail_json(msg=f"{error.filename} cannot be read ({error.strerror}), expected a jar: check its mode")


if __name__ == "__main__":
    main()
