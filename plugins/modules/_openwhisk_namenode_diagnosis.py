#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_namenode_diagnosis
short_description: Internal. Fail with the exception of a NameNode that did not start
description:
  - Reads the kept logs, because OpenWhisk deletes the pod of a NameNode that fails.
  - With O(failure), it always fails. Otherwise it fails only if a log shows a failed start within O(timeout).
options:
  failure:
    description: The error of an invocation, to which the cause is added.
    type: str
    default: ""
  since:
    description: Time of the first line, in seconds since 1970.
    type: float
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

RETURN = ""

from typing import Any

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import KubernetesError, Release
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.common.polling import poll
from ..module_utils.diagnostics.cluster import redacted_namenode_logs
from ..module_utils.diagnostics.namenode_start import failed_start, start_problem
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release

_MAX_BYTES = 2**24
_READ_SECONDS = 60
# The clocks of the driver and the invoker nodes differ slightly
_SKEW_SECONDS = 2


@reports_errors
def main() -> None:
    """Run the module."""
    options = {"failure": {"type": "str", "default": ""}, "since": {"type": "float", "required": True}}
    module = MixedSecretsModule(argument_spec={**RELEASE_OPTIONS, **options}, supports_check_mode=True)
    given = module.params

    def work(release: Release) -> dict[str, Any]:
        logs = poll(
            lambda: redacted_namenode_logs(release, given["since"] - _SKEW_SECONDS, _MAX_BYTES, _READ_SECONDS),
            lambda found: any(map(failed_start, found.files.values())),
            given["timeout"],
            1,
        )
        if problem := start_problem(logs, given["failure"]):
            raise KubernetesError(problem)
        return {"changed": False}

    run_on_release(module, work)


if __name__ == "__main__":
    main()
