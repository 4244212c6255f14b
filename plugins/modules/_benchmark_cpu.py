#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _benchmark_cpu
short_description: Internal. Sample the CPU use of a VM
description:
  - Starts a sampler in a transient systemd unit, or stops it and returns its samples.
  - Also postpones unattended upgrades, which would use the CPU and can replace Java.
options:
  pause_seconds:
    description: For how long no unattended upgrade starts. V(0) ends an earlier pause.
    type: int
    default: 0
  periods:
    description: Start and end of each measured trial, in seconds since 1970.
    type: list
    elements: list
    default: []
  seconds:
    description: After how many seconds the sampler ends by itself.
    type: int
    default: 3600
  state:
    description: Whether to start or to stop the sampler.
    type: str
    choices: [started, stopped]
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
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   may_upgrade (failure): Whether unattended upgrades could not be postponed.
#   percent (if `state=stopped`): The CPU use during `periods`, or null without a sample.
#   sampled_seconds (if `state=stopped`): How much of `periods` the samples cover.
#   vcpus (if `state=stopped`): Number of the VM's processors.

import os
import sys

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.benchmark.cpu_sampler import cpu_use_in, start, stop
from ..module_utils.benchmark.upgrade_pause import pause_upgrades
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.vms.transient_unit import UnitError, runner


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "pause_seconds": {"type": "int", "default": 0},
            "periods": {"type": "list", "elements": "list", "default": []},
            "seconds": {"type": "int", "default": 3600},
            "state": {"type": "str", "choices": ["started", "stopped"], "required": True},
        },
    )
    run = runner(module)
    try:
        pause_upgrades(module.params["pause_seconds"], run)
    except UnitError as error:
        module.fail_json(msg=str(error), may_upgrade=True)
    try:
        if module.params["state"] == "stopped":
            module.exit_json(changed=True, vcpus=os.cpu_count(), **cpu_use_in(stop(run), module.params["periods"]))
        start(sys.executable, module.params["seconds"], run)
    except UnitError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
