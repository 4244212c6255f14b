# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turns off the metadata caches of an experiment that is ending early.

Ansible runs no task after Ctrl-C, so another ansible-playbook does it, with the options of the interrupted one.
"""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

from .next_commands import ACCESS_OPTIONS

PLAYBOOK = Path(__file__).resolve().parents[2] / "playbooks/plays/experiment_interrupted.yml"
_OPTIONS = {
    **ACCESS_OPTIONS,
    "inventory": "--inventory",
    "extra_vars": "--extra-vars",
    "ask_pass": "--ask-pass",
    "become_method": "--become-method",
    "become_password_file": "--become-password-file",
    "connection_password_file": "--connection-password-file",
    "ssh_common_args": "--ssh-common-args",
    "ssh_extra_args": "--ssh-extra-args",
}
_STARTED = "Restarting the NameNodes without the experiment's metadata cache. Ctrl-C leaves that to the next playbook."
_DONE = "The NameNodes have the deployment's cache setting again."
_NOT_DONE = (
    "The NameNodes may still have the experiment's metadata cache on, expected it to be off: run the same command"
    " again, or with --tags abandon"
)


def _arguments(options: Mapping[str, Any]) -> Iterator[str]:
    for name, flag in _OPTIONS.items():
        value = options.get(name)
        if value is True:
            yield flag
        elif value:
            yield from (f"{flag}={one}" for one in ([value] if isinstance(value, str) else value))


def turn_caches_off(deployment: Mapping[str, str], options: Mapping[str, Any], say: Callable[[str], None]) -> None:
    """Run the playbook, and report its outcome.

    Args:
        deployment: the settings that identify it. A playbook that imports the experiment may have set them.
        options: the parsed command line of the interrupted run.
        say: prints a message.
    """
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # the playbook inherits this, and outlasts the terminal
    signal.signal(signal.SIGINT, signal.default_int_handler)
    command = [sys.executable, "-P", "-m", "ansible", "playbook", str(PLAYBOOK), *_arguments(options)]
    command.append(f"--extra-vars={json.dumps(dict(deployment))}")
    environment = os.environ | {"ANSIBLE_STDOUT_CALLBACK": "lambdafs.cluster.changes"}
    say(_STARTED)
    # A file, because the terminal or the reader of a pipe may be gone
    with tempfile.TemporaryFile("w+", encoding="utf-8", errors="replace") as output:
        try:
            code = subprocess.run(command, env=environment, stdout=output, stderr=output, check=False).returncode
        except KeyboardInterrupt:
            say(_NOT_DONE)
            return
        output.seek(0)
        say(f"{output.read()}{_NOT_DONE}" if code else _DONE)
