#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _benchmark_collect
short_description: Internal. End a benchmark on a VM, and fetch what it has written
description:
  - Stops the unit, fetches the files, removes the secrets from the log, and then deletes the run directory as
    M(lambdafs.cluster._benchmark_cleanup) does.
options:
  unit:
    description: The systemd unit, without C(.service).
    type: str
    required: true
  path:
    description: The run directory.
    type: path
    required: true
  files:
    description:
      - The files to fetch from it, if they exist. Maps the name in O(dest) to the one there.
      - The content of C(outcome.json) is returned instead.
    type: dict
    required: true
  utility:
    description: The directory of the benchmark utility.
    type: path
    required: true
  outputs:
    description: Its subdirectories whose files are fetched.
    type: list
    elements: str
    default: []
  earlier:
    description: The files of earlier runs there, which are skipped.
    type: list
    elements: str
    default: []
  dest:
    description: The run's directory on the control node.
    type: path
    required: true
  state_dir:
    description: The state directory, whose secrets are removed too.
    type: path
    required: true
attributes:
  check_mode:
    support: none
  diff_mode:
    support: none
  idempotent:
    support: none
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   files: By its name in `dest`, the `path` and `sha256` of each file on the VM.
#   outcome (if the VM has one): What the leader has reported, without secrets.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.benchmark.run_directory import result_files
from ..module_utils.common.checksums import sha256_of
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.vms.transient_unit import UnitError, runner, stop


@reports_errors
def main() -> None:
    """Stop the unit, and describe the files for the action."""
    module = AnsibleModule(
        argument_spec={
            "unit": {"type": "str", "required": True},
            "path": {"type": "path", "required": True},
            "files": {"type": "dict", "required": True},
            "utility": {"type": "path", "required": True},
            "outputs": {"type": "list", "elements": "str", "default": []},
            "earlier": {"type": "list", "elements": "str", "default": []},
            "dest": {"type": "path", "required": True},
            "state_dir": {"type": "path", "required": True},
        },
    )
    given = module.params
    try:
        stop(given["unit"], runner(module))
    except UnitError as error:
        module.fail_json(msg=str(error))
    utility = Path(given["utility"])
    files = {name: Path(given["path"], source) for name, source in given["files"].items()}
    files.update({name: utility / name for name in {*result_files(utility, given["outputs"])} - {*given["earlier"]}})
    module.exit_json(
        changed=True,
        files={name: {"path": str(file), "sha256": sha256_of(file)} for name, file in files.items() if file.is_file()},
    )


if __name__ == "__main__":
    main()
