#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _java_default
short_description: Internal. Install packages and keep the host's default Java
version_added: 0.7.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - While APT runs, the current Java programs are selected manually with C(update-alternatives). Afterwards each returns
    to automatic mode if that selects the same program, also if APT has failed or the playbook was interrupted.
  - It removes no package, and does not update the package lists.
options:
  packages:
    description: The missing packages.
    type: list
    elements: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes
"""

EXAMPLES = r"""
- name: Install Java beside the default Java
  lambdafs.cluster._java_default:
    packages: [openjdk-8-jdk-headless]
"""

RETURN = r""" # """

import signal

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._java_default import default_held

_INSTALL = (
    *("install", "--yes", "--quiet", "--no-install-recommends", "--no-remove", "-oDPkg::Lock::Timeout=300"),
    *("-oDPkg::Options::=--force-confdef", "-oDPkg::Options::=--force-confold", "--"),
)
_ENVIRONMENT = {"LC_ALL": "C", "DEBIAN_FRONTEND": "noninteractive", "DEBIAN_PRIORITY": "critical"}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={"packages": {"type": "list", "elements": "str", "required": True}}, supports_check_mode=True
    )
    packages = module.params["packages"]
    apt, alternatives = (module.get_bin_path(name, required=True) for name in ("apt-get", "update-alternatives"))
    changed = {"changed": True, "diff": {"before": "", "after": "".join(f"{name}\n" for name in packages)}}
    if module.check_mode:
        module.exit_json(**changed)

    def run(*arguments: str) -> str:
        return str(module.run_command([alternatives, *arguments], check_rc=True, environ_update=_ENVIRONMENT)[1])

    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # the end of the SSH connection
    with default_held(run):
        code, stdout, stderr = module.run_command([apt, *_INSTALL, *packages], environ_update=_ENVIRONMENT)
    if code:
        found = f"apt-get install {' '.join(packages)} exited with {code} ({' '.join(stderr.split())})"
        module.fail_json(msg=f"{found}, expected 0: repair APT on this host, and run again", stdout=stdout)
    module.exit_json(**changed)


if __name__ == "__main__":
    main()
