#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _benchmark_prepare
short_description: Internal. Replace the run directory of a benchmark
description:
  - Deletes the files of the previous run, and writes those of the next.
  - Fails without a change if the directory has other files. The leader imports from it, and anyone can write to its
    parent.
options:
  path:
    description: The run directory.
    type: path
    required: true
  owner:
    description: The login user, who runs the benchmark.
    type: str
    required: true
  group:
    description: That user's group.
    type: str
    required: true
  files:
    description: The content of each file of the run directory, by its name. Only the owner can read them.
    type: dict
    default: {}
  uploads:
    description: Further files by their name, each with its path on the control node.
    type: dict
    default: {}
  utility:
    description: The directory of the benchmark utility.
    type: path
    required: true
  directories:
    description: Its subdirectories to give to the owner. C(teardown.yml) deletes those that this module creates.
    type: list
    elements: str
    default: []
  outputs:
    description: Its subdirectories whose files are listed.
    type: list
    elements: str
    default: []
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
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   earlier: The files in `outputs`, relative to `utility`.

from pathlib import Path

from ..module_utils.benchmark.run_directory import MARK, plan_removal, result_files
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.vms.edits import Edit, apply
from ..module_utils.vms.files import create_directory, set_attributes
from ..module_utils.vms.installed import remember


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "owner": {"type": "str", "required": True},
            "group": {"type": "str", "required": True},
            "files": {"type": "dict", "default": {}},
            "uploads": {"type": "dict", "default": {}},
            "utility": {"type": "path", "required": True},
            "directories": {"type": "list", "elements": "str", "default": []},
            "outputs": {"type": "list", "elements": "str", "default": []},
        },
    )
    given = module.params
    path, utility, owner = Path(given["path"]), Path(given["utility"]), {key: given[key] for key in ("owner", "group")}
    previous, problem = plan_removal(path)
    if problem:
        module.fail_json(msg=problem)
    try:
        for old in previous:
            apply(Edit(old))
        path.mkdir(0o700)  # fails if someone else was faster
        # Written in place, because an interruption would leave a temporary file that blocks the next run
        for name, content in {MARK: "", **given["files"]}.items():
            (path / name).write_bytes(content.encode())
            set_attributes(module, path / name, mode="0600", changed=True, **owner)
        create_directory(module, path, mode="0755", **owner)
        for name in given["directories"]:
            directory = utility / name
            remember([directory])
            create_directory(module, directory, mode="0755", **owner)
    except OSError as error:
        module.fail_json(
            msg=f"{error.filename or path} cannot be written ({error.strerror}), expected to prepare a benchmark there:"
            " correct that, and run again"
        )
    except ValueError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True, earlier=result_files(utility, given["outputs"]))


if __name__ == "__main__":
    main()
