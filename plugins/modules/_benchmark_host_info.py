#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _benchmark_host_info
short_description: Internal. Inspect a VM before a benchmark
description:
  - Fails if a file system of the VM is full, or if Java or Hadoop does not run.
options:
  jar:
    description: The benchmark utility.
    type: path
    required: true
  hadoop_home:
    description: The Hadoop distribution.
    type: path
    required: true
  java_home:
    description: The Java installation.
    type: path
    required: true
  units:
    description: The systemd units of a benchmark, without C(.service).
    type: list
    elements: str
    required: true
  environment:
    description: Additional environment variables for Hadoop. It is run only if there are any.
    type: dict
    default: {}
  servers:
    description: The options of M(lambdafs.cluster._server_versions_info). Without them, no server is queried.
    type: dict
    default: {}
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   home, checksum, class_path, classes, program_checksum: As of the module _hadoop_build_info. The last one is empty
#     if the utility is missing.
#   units: Each unit, with its `name`, `state` and `since`.
#   facts: The VM's operating system and size.
#   versions (with `servers`): As of the module _server_versions_info.
#   java, hadoop (if the utility and the client are there): The first line of Java's version, and Hadoop's lines.

from ..module_utils.benchmark.host_inspection import inspect_host
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={
            "jar": {"type": "path", "required": True},
            "hadoop_home": {"type": "path", "required": True},
            "java_home": {"type": "path", "required": True},
            "units": {"type": "list", "elements": "str", "required": True},
            "environment": {"type": "dict", "default": {}},
            "servers": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(changed=False, **inspect_host(module))
    except OSError as error:
        module.fail_json(msg=f"{error.filename} cannot be read ({error.strerror}), expected a jar: check its mode")


if __name__ == "__main__":
    main()
