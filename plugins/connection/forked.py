# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs modules on the control node in a fork of the Ansible worker process."""

from __future__ import annotations

DOCUMENTATION = r"""
name: forked
short_description: Run modules on the control node in a fork of the Ansible worker process
version_added: 0.2.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Behaves like P(ansible.builtin.local#connection), but runs each module in a fork of the task's worker process, in
    which Python and most libraries, including boto3, are already loaded.
  - Falls back to P(ansible.builtin.local#connection) for commands, C(become), C(async), modules from a C(library)
    directory, a different interpreter or virtual environment, and tasks that set variables such as C(PYTHONPATH).
  - Also falls back on versions of ansible-core that the accelerator was not tested with.
  - Used only if C(ansible_connection) selects it. P(lambdafs.cluster.accelerator#callback) does not require it.
options:
  pipelining:
    description: Whether to pass modules without a temporary file. If disabled, each module starts a new Python process.
    type: bool
    default: true
    vars:
      - name: ansible_forked_pipelining
  become_success_timeout:
    description: Seconds to wait for C(become).
    type: int
    default: 10
    vars:
      - name: ansible_local_become_success_timeout
  become_strip_preamble:
    description: Whether to strip the output of C(become) that precedes the output of the command.
    type: bool
    default: true
    vars:
      - name: ansible_local_become_strip_preamble
"""

from ansible.plugins.connection.local import Connection as Local
from ansible.utils.display import Display

from ..plugin_utils.accelerator.fork import can_fork, python_call, run_forked

# A fork imports the installed module, and one from a `library` directory exists only in its payload
_FROM_LIBRARY = b"module_fqn='ansible.legacy."

display = Display()


class Connection(Local):  # type: ignore[misc] # ansible-core has no types
    """The local connection with a fast path for modules.

    It keeps the `transport` of the local plugin, so Ansible resolves relative paths from the playbook directory.
    """

    def exec_command(self, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> tuple[int, bytes, bytes]:
        """Run a command, or a module in a fork."""
        call = python_call(cmd) if not self.become else None
        if not in_data or call is None or _FROM_LIBRARY in in_data or not can_fork(call[1], call[0]):
            return super().exec_command(cmd, in_data=in_data, sudoable=sudoable)  # type: ignore[no-any-return]
        display.vvv(f"FORK {cmd}", host=self._play_context.remote_addr)
        return run_forked(in_data, call[0], self.cwd or ".")
