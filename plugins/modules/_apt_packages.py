#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _apt_packages
short_description: Internal. Install missing packages, or check that APT can
description:
  - If a package is missing, it first updates the package lists. A source that fails is only a warning as long as the
    others have the packages.
  - Unlike M(ansible.builtin.apt), it reports APT's own errors, and uses the proxy in C(/etc/environment).
options:
  packages:
    description: Names, or C(NAME=VERSION). Without this option, the module only updates the package lists.
    type: list
    elements: str
  state:
    description: V(installable) installs nothing. In check mode, it works on a copy of the package lists.
    type: str
    choices: [present, installable]
    default: present
  may_remove:
    description: Whether APT may remove conflicting packages.
    type: bool
    default: false
  keep_default_java:
    description:
      - Whether the current Java programs are selected manually with C(update-alternatives) while APT runs.
      - Afterwards each returns to automatic mode if that selects the same program, also if APT has failed or the
        playbook was interrupted.
    type: bool
    default: false
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

import signal
from contextlib import nullcontext
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.vms.apt import Apt, AptError
from ..module_utils.vms.java_default import default_held
from ..module_utils.vms.proxy import proxy_variables

_ENVIRONMENT = {"LC_ALL": "C", "DEBIAN_FRONTEND": "noninteractive", "DEBIAN_PRIORITY": "critical"}


def _update(module: AnsibleModule, apt: Apt) -> None:
    if not module.check_mode:
        apt.update()
    if apt.update_errors:
        raise AptError("update its package lists", apt.update_errors)


def _check(module: AnsibleModule, apt: Apt, packages: list[str]) -> None:
    with TemporaryDirectory(prefix="lambdafs-apt-") as directory:
        if module.check_mode:
            apt.isolate(Path(directory))
        apt.update()
        apt.check(packages)


def _install(module: AnsibleModule, apt: Apt, packages: list[str]) -> None:
    def alternatives(*arguments: str) -> str:
        return str(module.run_command(["update-alternatives", *arguments], check_rc=True)[1])

    apt.update()
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # the end of the SSH connection
    with default_held(alternatives) if module.params["keep_default_java"] else nullcontext():
        apt.install(packages)


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "packages": {"type": "list", "elements": "str"},
            "state": {"type": "str", "choices": ["present", "installable"], "default": "present"},
            "may_remove": {"type": "bool", "default": False},
            "keep_default_java": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    module.run_command_environ_update = _ENVIRONMENT | proxy_variables()
    apt = Apt(partial(module.run_command, expand_user_and_vars=False), module.params["may_remove"])
    packages, installs = module.params["packages"], module.params["state"] == "present"
    missing = apt.missing(packages) if packages else []
    try:
        if packages is None:
            _update(module, apt)
        elif missing and not installs:
            _check(module, apt, missing)
        elif missing and not module.check_mode:
            _install(module, apt, missing)
    except AptError as error:
        module.fail_json(msg=str(error))
    if apt.update_errors:
        module.warn(f"APT found the packages, but could not update all of its lists: {apt.update_errors}")
    added = "".join(f"{name}\n" for name in missing if installs)
    module.exit_json(changed=bool(added), diff={"before": "", "after": added})


if __name__ == "__main__":
    main()
