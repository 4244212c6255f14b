# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the names of properties in the jars on a VM."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _hadoop_property_info
short_description: Internal. Find the names of properties in the jars on a VM
description:
  - Searches the classes and the default configuration files of Hadoop's own jars, and of a NameNode jar.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  names:
    description: The names to search for.
    type: list
    elements: str
    required: true
  home:
    description: The Hadoop distribution.
    type: path
    required: true
  namenode_jar:
    description: The jar of λFS's NameNodes, unless it is that of O(home).
    type: path
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   names: For `hadoop` and for `namenode`, those of `names` that the jars have, and the nearest to each other one.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.hadoop_build import own_jars
from ..module_utils.file_system.jar_properties import nearest_names


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "required": True},
            "home": {"type": "path", "required": True},
            "namenode_jar": {"type": "path"},
        },
        supports_check_mode=True,
    )
    names, jar = module.params["names"], module.params["namenode_jar"]
    jars = {"hadoop": own_jars(Path(module.params["home"])), "namenode": [Path(jar)] if jar else []}
    module.exit_json(changed=False, names={part: nearest_names(names, own) for part, own in jars.items()})


if __name__ == "__main__":
    main()
