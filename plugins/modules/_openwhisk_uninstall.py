#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_uninstall
short_description: Internal. Remove a deployment from a Kubernetes cluster that the user runs
description:
  - If the release has the keys of the state directory, deletes its objects, the pods of its actions, and its volumes
    and the NameNodes' logs on the nodes. Deletes the namespace if the deployment has created it and it holds
    nothing else.
  - Fails for another cluster than the deployment's. The recorded namespace and release override the options.
options:
  log_keeper:
    description: The DaemonSet that keeps the logs. Pods like its own delete them.
    type: dict
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._openwhisk_release
  - lambdafs.cluster._openwhisk_deployment
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   removed: What was removed, or would be in check mode.
#   remaining: What stays, each with the reason.
#   volumes: The `node` and `directory` of the volumes that stay. The record keeps only these.

import json
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import Release
from ..module_utils.openwhisk.identity import RECORD, Deployment, identify, record_text, recorded_release
from ..module_utils.openwhisk.release_module import DEPLOYMENT_OPTIONS, RELEASE_OPTIONS, run_on_release
from ..module_utils.openwhisk.uninstall import Removal, uninstall
from ..module_utils.state.directory import write


@reports_errors
def main() -> None:
    """Run the module."""
    options = {**RELEASE_OPTIONS, **DEPLOYMENT_OPTIONS, "log_keeper": {"type": "dict", "required": True}}
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    given = module.params
    directory = Path(given["directory"])
    deployment = Deployment.load(directory, Path(given["certificate"]))
    if deployment.is_new:
        module.exit_json(changed=False, **asdict(Removal()))

    def work(selected: Release) -> dict[str, Any]:
        release = recorded_release(selected, deployment)
        record = identify(release, deployment, given["confirmed"])
        # Once the release is gone, nothing else would identify the cluster for a second run
        if deployment.record is None and not module.check_mode and deployment.owns(release):
            write(directory, RECORD, record.encode())
        result = uninstall(release, deployment, given["log_keeper"], given["timeout"], module.check_mode)
        recorded = deployment.record or json.loads(record)
        if result.volumes != recorded.get("volumes", []) and not module.check_mode:
            write(directory, RECORD, record_text({**recorded, "volumes": result.volumes}).encode())
        diff = {"prepared": "".join(f"delete {name}\n" for name in result.removed)}
        return {"changed": bool(result.removed), "diff": diff, **asdict(result)}

    run_on_release(module, work)


if __name__ == "__main__":
    main()
