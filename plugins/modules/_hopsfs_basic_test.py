#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _hopsfs_basic_test
short_description: Internal. Run the λFS basic test on a driver
description:
  - Runs the class C(com.gmail.benrcarver.distributed.BasicTest), which creates, lists and deletes files and a
    directory. The test requires an empty root directory, and leaves it empty on success.
  - The exit code of the test is not a reliable result. The module fails if the output contains C([ERROR]), if it does
    not contain C([SUCCESS]), if the exit code is not 0, or if the test times out.
  - The test is not run in check mode.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  jar:
    description: JAR file that contains the test.
    type: path
    required: true
  hadoop_home:
    description: Directory of the Hadoop distribution, whose class path is used.
    type: path
    required: true
  conf_dir:
    description: Directory that contains C(hdfs-site.xml). It is placed first on the class path.
    type: path
    required: true
  java:
    description: Path of the C(java) executable.
    type: path
    required: true
  private_config:
    description:
      - Path below C(/home) at which the test expects C(hdfs-site.xml).
      - If set, the test runs in a mount namespace whose C(/home) has only a link from there to the file in O(conf_dir).
    type: path
  main_class:
    description: Class of the test.
    type: str
    default: com.gmail.benrcarver.distributed.BasicTest
  files:
    description: Number of files that the test creates in its directory, from 1 to 100.
    type: int
    default: 10
  environment:
    description: Environment variables of the test.
    type: dict
    default: {}
  log_dir:
    description: Directory for the log file C(basic-test-TIME.log).
    type: path
    default: /var/log/lambdafs
  timeout:
    description: Timeout for the test, in seconds.
    type: float
    default: 300
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   successes: Number of lines with `[SUCCESS]`; 0 in check mode.
#   log: Path of the log file with the test's output. Empty in check mode.
#   output: Lines of the output.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.file_lock import one_at_a_time
from ..module_utils.common.logged_program import CannotStart
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.file_system.hopsfs_basic_test import MAIN_CLASS, TestFailed, run_module

MOST_FILES = 100


@reports_errors
def main() -> None:
    """Run and report."""
    module = MixedSecretsModule(
        argument_spec={
            "jar": {"type": "path", "required": True},
            "hadoop_home": {"type": "path", "required": True},
            "conf_dir": {"type": "path", "required": True},
            "java": {"type": "path", "required": True},
            "private_config": {"type": "path"},
            "main_class": {"type": "str", "default": MAIN_CLASS},
            "files": {"type": "int", "default": 10},
            "environment": {"type": "dict", "default": {}},
            "log_dir": {"type": "path", "default": "/var/log/lambdafs"},
            "timeout": {"type": "float", "default": 300},
        },
        supports_check_mode=True,
    )
    if not 1 <= module.params["files"] <= MOST_FILES:
        module.fail_json(msg=f"files is {module.params['files']}, expected 1 to {MOST_FILES}: correct it")
    try:
        with one_at_a_time(module, module.params["jar"]):
            result = run_module(module)
    except (CannotStart, TestFailed) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
