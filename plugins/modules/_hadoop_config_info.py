#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _hadoop_config_info
short_description: Internal. List the files of a Hadoop client that differ from their desired state
description:
  - Checks in one call what M(lambdafs.cluster.hadoop_config), M(lambdafs.cluster._vm_files),
    M(ansible.builtin.lineinfile) and M(ansible.builtin.blockinfile) would write in separate tasks.
  - A missing or unreadable file counts as different. The module that writes the file reports the cause.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  files:
    description: >-
      The desired state of each file. Each entry needs exactly one of C(properties), C(content), C(line), C(block) and
      C(state).
    type: list
    elements: dict
    required: true
    suboptions:
      path:
        description: Path of the file.
        type: path
        required: true
      properties:
        description: Properties that the file must contain, by name. Other properties are ignored.
        type: dict
      overrides:
        description: The overrides that the file must have, as for M(lambdafs.cluster.hadoop_config), and no others.
        type: dict
      format:
        description: Format of the properties in the file.
        type: str
        choices: [xml, properties]
      content:
        description: The complete content of the file.
        type: str
      line:
        description: A line that the file must contain.
        type: str
      prefix:
        description: If set, the line must be the last one that starts with this prefix.
        type: str
      block:
        description: Consecutive lines that the file must contain.
        type: str
      state:
        description: Type of the path. The content is not compared.
        type: str
        choices: [directory, file]
      secret:
        description: Whether to hide the content in results.
        type: bool
        default: false
      owner:
        description: Expected owner. Not compared if omitted.
        type: str
      group:
        description: Expected group. Not compared if omitted.
        type: str
      mode:
        description: Expected permissions. Not compared if omitted.
        type: raw
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   differing: Paths of the files that differ from their desired state.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule, hide
from ..module_utils.file_system.expected_files import differs
from ..module_utils.file_system.hadoop_config import hide_secrets_of
from ..module_utils.file_system.hadoop_files import FORMATS


@reports_errors
def main() -> None:
    """Compare and report."""
    kinds = ["properties", "content", "line", "block", "state"]
    module = MixedSecretsModule(
        argument_spec={
            "files": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": {
                    "path": {"type": "path", "required": True},
                    "properties": {"type": "dict"},
                    "overrides": {"type": "dict"},
                    "format": {"type": "str", "choices": list(FORMATS)},
                    "content": {"type": "str"},
                    "line": {"type": "str"},
                    "prefix": {"type": "str"},
                    "block": {"type": "str"},
                    "state": {"type": "str", "choices": ["directory", "file"]},
                    "secret": {"type": "bool", "default": False, "no_log": False},
                    "owner": {"type": "str"},
                    "group": {"type": "str"},
                    "mode": {"type": "raw"},
                },
                "required_one_of": [kinds],
                "mutually_exclusive": [kinds],
                "required_by": {"properties": "format", "prefix": "line"},
            }
        },
        supports_check_mode=True,
    )
    files = module.params["files"]
    hide_secrets_of(module, files)
    hide(module, module.no_log_values | {file["content"] for file in files if file["secret"] and file["content"]})
    module.check_mode = True
    module.exit_json(changed=False, differing=[file["path"] for file in files if differs(module, file)])


if __name__ == "__main__":
    main()
