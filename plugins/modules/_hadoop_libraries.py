#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _hadoop_libraries
short_description: Internal. Check that a host can load the native libraries of Hadoop and Java
description:
  - It fails if NDB's client library, or a library of Java that Hadoop loads, links to something that the host lacks.
    It warns about the other libraries in Hadoop's C(lib/native), which are optional.
options:
  hadoop_home:
    description: The Hadoop distribution.
    type: path
    required: true
  java_home:
    description: The JDK. Empty if it is not installed yet.
    type: str
    default: ''
  ndb_client_home:
    description: The unpacked archive of NDB's client library. Empty if there is none.
    type: str
    default: ''
  library_path:
    description: The directories in which Hadoop searches for native libraries.
    type: list
    elements: path
    required: true
  links:
    description: The new target of each symbolic link that is about to be switched. The paths above may use them.
    type: dict
    default: {}
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   checked: The libraries that were checked.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.native_libraries import added_directories, behind_links, inspect


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "hadoop_home": {"type": "path", "required": True},
            "java_home": {"type": "str", "default": ""},
            "ndb_client_home": {"type": "str", "default": ""},
            "library_path": {"type": "list", "elements": "path", "required": True},
            "links": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    given = module.params

    def new(path: str) -> Path:
        return behind_links(Path(path), given["links"])

    hadoop = new(given["hadoop_home"])
    java, client = (new(given[name]) if given[name] else None for name in ("java_home", "ndb_client_home"))
    found = inspect(hadoop, java, [*map(new, given["library_path"]), *added_directories(hadoop, client)])
    if problems := [library.problem for library in found if library.problem and library.is_required]:
        module.fail_json(
            msg=f"{'; '.join(problems)}; expected software that this host can load: export the bundle again with this "
            "release or build it for this host, or install the missing libraries and add their directory to "
            "driver_vm_library_path"
        )
    for library in found:
        if library.problem:
            module.warn(f"{library.problem}; Hadoop runs without it, unless you add that to driver_vm_library_path")
    module.exit_json(changed=False, checked=[str(library.path) for library in found])


if __name__ == "__main__":
    main()
