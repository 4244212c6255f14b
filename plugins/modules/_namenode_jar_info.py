# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the jar of λFS's NameNodes."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _namenode_jar_info
short_description: Internal. Find the jar of λFS's serverless NameNodes
description:
  - Returns the path and checksum of the jar that is registered with OpenWhisk.
  - Without O(path), the module searches C(share/hadoop/hdfs) in a Hadoop distribution. If the distribution is inside
    its source tree, as on the upstream AMI, the jar in C(hadoop-hdfs-project/hadoop-hdfs/target) takes precedence.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  path:
    description: Path of the jar, if it is known.
    type: path
  homes:
    description: Candidate directories of the Hadoop distribution. The first one that contains C(bin/hdfs) is searched.
    type: list
    elements: path
    default: []
  main_class:
    description: Class that the jar must contain.
    type: str
    default: org.apache.hadoop.hdfs.serverless.OpenWhiskHandler
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   jar: Path of the jar. Empty if no jar was found.
#   checksum: SHA-256 checksum of the jar, as 64 hexadecimal digits. Empty if no jar was found.

import os
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.namenode_jar import find_jar


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path"},
            "homes": {"type": "list", "elements": "path", "default": []},
            "main_class": {"type": "str", "default": "org.apache.hadoop.hdfs.serverless.OpenWhiskHandler"},
        },
        supports_check_mode=True,
    )
    given = module.params
    jar = Path(given["path"]) if given["path"] else find_jar([*map(Path, given["homes"])], given["main_class"])
    # A path of the control node may be in a directory that is closed here. Path.is_file raises then, before Python 3.14
    if jar is None or not os.path.isfile(jar):  # noqa: PTH113
        module.exit_json(changed=False, jar="", checksum="")
    module.exit_json(changed=False, jar=str(jar), checksum=module.sha256(str(jar)))


if __name__ == "__main__":
    main()
