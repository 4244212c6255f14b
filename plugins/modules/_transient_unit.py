#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _transient_unit
short_description: Internal. Run a program once in a transient systemd unit
description:
  - Starts a program that outlives the connection, waits for it to exit, or stops it together with its child processes.
  - The unit is created with C(systemd-run). It remains after the program exits, until O(state=stopped), so that the
    exit status can be read.
  - The program runs for at most O(seconds).
  - After a lost connection, the task reconnects for up to C(lambdafs_ssh_timeout) seconds, except with
    O(state=started). An unreachable host fails the task, unless C(ignore_unreachable) is set.
  - M(ansible.builtin.systemd_service) manages existing units only, and cannot create transient ones.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  name:
    description: Name of the unit, without C(.service).
    type: str
    required: true
  state:
    description:
      - V(started) starts the program. It fails if a unit with this name is still running.
      - V(finished) waits for the program to exit and returns its status. A failed program does not fail the task.
      - V(stopped) stops the program if it is running, and removes the unit.
    type: str
    choices: [started, finished, stopped]
    required: true
  argv:
    description: The program and its arguments. Required with O(state=started).
    type: list
    elements: str
  user:
    description: User to run the program as.
    type: str
    default: root
  directory:
    description: Working directory of the program.
    type: path
    default: /
  environment:
    description: Additional environment variables. They are on no command line, and other users cannot read them.
    type: dict
    default: {}
  output:
    description: File to which standard output and standard error are appended.
    type: path
    default: /dev/null
  properties:
    description: Additional properties of the unit, by name.
    type: dict
    default: {}
  seconds:
    description: Seconds after which the program is stopped.
    type: int
    default: 3600
  timeout:
    description: Seconds to wait with O(state=finished).
    type: int
    default: 3600
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes
attributes:
  check_mode:
    details:
      - The module does not wait in check mode.
  idempotent:
    support: partial
    details:
      - Each O(state=started) runs the program again.
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   unit: The unit. `state` is `absent`, `running`, `succeeded` or `failed`.

from dataclasses import asdict

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.vms.transient_unit import ARGUMENTS, UnitError, apply, runner


@reports_errors
def main() -> None:
    """Run and report."""
    module = MixedSecretsModule(
        argument_spec=ARGUMENTS, required_if=[("state", "started", ["argv"])], supports_check_mode=True
    )
    try:
        before, after = apply(module.params, module.check_mode, runner(module))
    except UnitError as error:
        module.fail_json(msg=str(error))
    changed = module.params["state"] == "started" or (module.params["state"] == "stopped" and before != after)
    diff = {"before": f"{before.state}\n", "after": f"{after.state}\n", "before_header": before.name}
    module.exit_json(changed=changed, unit=asdict(after), diff=diff if changed else {})


if __name__ == "__main__":
    main()
