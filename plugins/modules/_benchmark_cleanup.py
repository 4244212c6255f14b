#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _benchmark_cleanup
short_description: Internal. Remove the run directory of a benchmark
description:
  - Deletes the files that a benchmark writes, and the directory if it is then empty. Warns about other files.
options:
  path:
    description: The run directory.
    type: path
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   paths: The deleted files and directories.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.benchmark.run_directory import plan_removal
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.vms.edits import Edit, apply_and_exit


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"path": {"type": "path", "required": True}}, supports_check_mode=True)
    paths, problem = plan_removal(Path(module.params["path"]))
    if problem:
        module.warn(problem)
    apply_and_exit(module, map(Edit, paths))


if __name__ == "__main__":
    main()
