# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ssh options that select the deployment's host keys, the operator's key and the bastion."""

from __future__ import annotations

import hashlib
import os
import shlex
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

from ..common.replacement import replace_file

_RETRYING = 'for delay in 0 1 2 4; do sleep $delay; "$@" && exit; done; exit 255'


def ssh_file_options(known_hosts: str, private_file: str, public_file: str, public_key: str, scratch: Path) -> str:
    """Options for ``ansible_ssh_common_args``.

    ssh offers every key of the agent before a key file, and sshd disconnects after six. So a key file is offered
    alone, and a key that is only in the agent is named by its public key, which makes ssh offer it first.

    Args:
        known_hosts: path of the pinned host keys.
        private_file: path of the private key, which Ansible passes to ssh itself; may be empty.
        public_file: path of the public key.
        public_key: the public key itself, or empty. It takes precedence over the file.
        scratch: a directory for a file with that key.
    """
    options = [f"UserKnownHostsFile={ssh_path(known_hosts)}"]
    if is_readable(private_file):
        options.append("IdentitiesOnly=yes")
    public = str(_stored(public_key, scratch)) if public_key else public_file
    if is_readable(public):
        options.append(f"IdentityFile={ssh_path(public)}")
    return shlex.join(word for option in options for word in ("-o", option))


def bastion_options(bastion: str, ssh_args: str) -> str:
    """The equivalent of ProxyJump for ``ansible_ssh_common_args``, which repeats a failed connection to the bastion.

    A stock sshd starts to drop connections when 10 are not yet authenticated, and Ansible opens one for each fork.
    Nothing has reached the VM by then, so unlike Ansible's own retries this cannot repeat a command.

    Args:
        bastion: in the syntax of ProxyJump.
        ssh_args: Ansible's setting. ProxyJump passes its -F on.
    """
    words = shlex.split(ssh_args)
    files = [path for option, path in pairwise(words) if option == "-F"]
    options = [word for path in files for word in ("-F", path)] + [one for one in words if one[:2] == "-F" != one]
    command = ["sh", "-c", _RETRYING, "sh", *jump_command(bastion, options)]
    return shlex.join(["-o", f"ProxyCommand={shlex.join(command)}"])


def jump_command(bastion: str, options: Sequence[str] = ()) -> list[str]:
    """The command that ProxyJump would run, with the tokens of a ProxyCommand."""
    earlier, _comma, last = bastion.rpartition(",")
    destination = f"ssh://{last}" if ":" in last and not last.startswith("ssh://") else last
    words = [word.replace("%", "%%") for word in (*options, *(["-J", earlier] if earlier else []), destination)]
    return ["ssh", *words[:-1], "-W", "%h:%p", words[-1]]


def is_readable(path: str) -> bool:
    """Whether the path is a file that this user can read."""
    return os.access(Path(path).expanduser(), os.R_OK) and Path(path).expanduser().is_file()


def ssh_path(path: str) -> str:
    """Quote a path for ssh, which splits the value of an option at spaces and expands % tokens in it."""
    escaped = str(Path(path).expanduser()).replace("\\", "\\\\").replace('"', '\\"').replace("%", "%%")
    return f'"{escaped}"'


def _stored(public_key: str, directory: Path) -> Path:
    """A file with this key. The workers of several hosts may write it at once."""
    path = directory / f"{hashlib.sha256(public_key.encode()).hexdigest()}.pub"
    if not path.exists():
        replace_file(path, f"{public_key.strip()}\n".encode())
    return path
