#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _java_default
short_description: Keep the host's default Java while packages are installed (internal)
version_added: 0.7.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Without O(release), it selects the current Java programs manually with C(update-alternatives).
options:
  release:
    description: The RV(held) of that call. Each returns to automatic mode if that selects the same program.
    type: list
    elements: str
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes
"""

EXAMPLES = r"""
- name: Hold the default Java
  lambdafs.cluster._java_default:
  register: java

- name: Release the default Java
  lambdafs.cluster._java_default:
    release: "{{ java.held }}"
"""

RETURN = r"""
held:
  description: Names of the alternatives that this call has selected manually, or has left so.
  returned: success
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._java_default import automatic_selections, is_best


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"release": {"type": "list", "elements": "str"}}, supports_check_mode=True)
    program = module.get_bin_path("update-alternatives", required=True)

    def run(*arguments: str) -> str:
        return str(module.run_command([program, *arguments], check_rc=True, environ_update={"LC_ALL": "C"})[1])

    if (release := module.params["release"]) is None:
        selections = automatic_selections(run("--get-selections"))
        held, commands = list(selections), [["--set", name, path] for name, path in selections.items()]
    else:
        held = [name for name in release if not is_best(run("--query", name))]
        commands = [["--auto", name] for name in release if name not in held]
    for command in [] if module.check_mode else commands:
        run(*command)
    module.exit_json(changed=bool(commands), held=held)


if __name__ == "__main__":
    main()
