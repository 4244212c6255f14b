# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that ssh-agent holds a key that ssh cannot read from a file."""

from __future__ import annotations

import os
import shlex
import subprocess
from collections.abc import Mapping
from pathlib import Path

from .ssh_keys import KeyFile, PublicKey, parse_public_key

_SOCKET = "SSH_AUTH_SOCK"
_TIMEOUT_SECONDS = 30


def agent_problems(private: KeyFile, public: KeyFile) -> list[str]:
    """A message if a valid key pair needs ssh-agent, and no agent holds the key."""
    if private.path and not private.encrypted:
        return []
    key = parse_public_key(public.text)
    if key in _keys(os.environ.get(_SOCKET, "")) or key in _keys(configured_socket()):
        return []
    start = "" if os.environ.get(_SOCKET) else "eval $(ssh-agent), then "
    if private.path:
        return [
            f"lambdafs_ssh_private_key_file {private.path} has a passphrase and is not in ssh-agent; expected it "
            f"there, because Ansible cannot prompt for the passphrase; run {start}ssh-add {shlex.quote(private.path)}"
        ]
    return [
        "lambdafs_ssh_private_key_file is empty, and ssh-agent does not hold the private key of "
        f"{public.path or 'lambdafs_ssh_public_key'}; expected it in the output of ssh-add -L; run {start}ssh-add "
        "with the key's file"
    ]


def _keys(socket: str) -> list[PublicKey]:
    listed = _output(["ssh-add", "-L"], {_SOCKET: socket}) if socket else ""
    return [key for line in listed.splitlines() if (key := parse_public_key(line))]


def configured_socket() -> str:
    """The IdentityAgent that ssh's configuration has for all hosts, as password managers set it; or empty."""
    for line in _output(["ssh", "-G", "lambdafs.invalid"], {}).splitlines():
        name, _space, value = line.partition(" ")
        if name == "identityagent":
            return str(Path(os.path.expandvars(value)).expanduser())
    return ""


def _output(command: list[str], variables: Mapping[str, str]) -> str:
    """What a program prints. It lists no key if it fails, whether the agent is absent, empty or unresponsive."""
    try:
        return subprocess.run(  # pylint: disable=ansible-bad-function
            command,
            env={**os.environ, **variables},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=_TIMEOUT_SECONDS,
            check=False,
        ).stdout
    except (OSError, subprocess.TimeoutExpired):
        return ""
