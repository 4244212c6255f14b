#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_diagnosis
short_description: Internal. Fail with the state and logs of OpenWhisk's unhealthy pods
description:
  - With O(failure), it always fails. Otherwise it waits for crashed containers, and fails if one does not recover.
options:
  failure:
    description: The error of a wait or probe, to which the causes are added.
    type: str
    default: ""
  log_dir:
    description: Directory in which the logs and events are saved on failure, except in check mode.
    type: path
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

RETURN = ""

from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import KubernetesError, Release
from ..module_utils.helm.failure_report import report_failure
from ..module_utils.helm.watch import Watch
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release
from ..module_utils.openwhisk.restarts import token_problem


@reports_errors
def main() -> None:
    """Run the module."""
    options = {"failure": {"type": "str", "default": ""}, "log_dir": {"type": "path", "required": True}}
    module = AnsibleModule(argument_spec={**RELEASE_OPTIONS, **options}, supports_check_mode=True)
    given = module.params
    if given["failure"] and not Path(given["kubeconfig"]).is_file():
        module.fail_json(msg=given["failure"])

    def work(release: Release) -> dict[str, Any]:
        if failure := given["failure"] or Watch(release).wait_for_crashed_pods(given["timeout"]):
            causes = report_failure(release, "" if module.check_mode else given["log_dir"])
            with suppress(KubernetesError):  # it must not replace the failure
                causes = [token_problem(release), *causes]
            raise KubernetesError("; ".join(filter(None, [failure, *causes])))
        return {"changed": False}

    run_on_release(module, work)


if __name__ == "__main__":
    main()
