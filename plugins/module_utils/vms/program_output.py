# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs a program that changes nothing."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


def program_output(module: AnsibleModule, argv: Sequence[str], environment: Mapping[str, object]) -> tuple[str, str]:
    """The standard output and error of a program in the root directory. The module fails unless it exits with 0."""
    variables = {name: str(value) for name, value in environment.items()}
    code, output, errors = module.run_command(list(argv), cwd="/", environ_update=variables, expand_user_and_vars=False)
    if code:
        module.fail_json(
            msg=f"{' '.join(argv)} exited with code {code} ({' '.join((errors or output).split())}), expected 0: "
            "correct the cause on the host, or driver_vm_environment"
        )
    return output, errors
