#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_namenode_logs
short_description: Internal. Save the NameNodes' logs
version_added: 0.3.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Writes one file without secrets for each pod, also for pods that are gone.
options:
  max_bytes:
    description: Maximum size of all files together.
    type: int
    required: true
  path:
    description: The directory for the files.
    type: path
    required: true
  since:
    description: Time of the first line, in ISO 8601 with a time zone.
    type: str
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
  - lambdafs.cluster.attributes
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = r"""
- name: Save the NameNodes' logs
  lambdafs.cluster._openwhisk_namenode_logs:
    kubeconfig: /home/ubuntu/.kube/config
    namespace: openwhisk
    release: owdev
    max_bytes: 1000000
    timeout: 60
    path: namenodes
    since: "2026-01-01T12:00:00Z"
"""

RETURN = r"""
problems:
  description: What could not be read, and why.
  returned: success
  type: list
  elements: str
"""

from datetime import datetime
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils._kubernetes import Release
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics._cluster import save_namenode_logs
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._release_module import (
    RELEASE_OPTIONS,
    run_on_release,
)


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **RELEASE_OPTIONS,
            "max_bytes": {"type": "int", "required": True},
            "path": {"type": "path", "required": True},
            "since": {"type": "str", "required": True},
        },
    )
    given = module.params

    def work(release: Release) -> dict[str, Any]:
        since = datetime.fromisoformat(given["since"]).timestamp()
        saved = save_namenode_logs(release, Path(given["path"]), since, given["max_bytes"], given["timeout"])
        silence = [] if saved.files else [f"no NameNode has logged a line since {given['since']}"]
        return {"changed": bool(saved.files), "problems": saved.problems or silence}

    run_on_release(module, work)


if __name__ == "__main__":
    main()
