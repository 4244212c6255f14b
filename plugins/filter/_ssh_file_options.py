# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ssh options that select the deployment's host keys and the operator's key."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _ssh_file_options
version_added: 0.2.0
short_description: Options of ssh for the host keys and the operator's key (internal)
description:
  - Quotes the paths for ssh, and makes it offer the operator's key before any other key of ssh-agent.
  - ssh accepts a public key only as a file, so O(public_key) is written to the temporary directory of the run.
  - This filter is internal to the collection's inventory and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _input:
    description: Path of the file with the pinned host keys.
    type: str
    required: true
  private_file:
    description: Path of the private key. Empty for a key that is only in ssh-agent.
    type: str
    required: true
  public_file:
    description: Path of the public key.
    type: str
    required: true
  public_key:
    description: The public key itself. If empty, O(public_file) is used.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Connect with the operator's key
  ansible.builtin.ping:
  vars:
    ansible_ssh_common_args: "{{ known_hosts | lambdafs.cluster._ssh_file_options(key, key ~ '.pub', '') }}"
"""

RETURN = r"""
_value:
  description: The options, quoted as for a shell.
  type: str
"""

from collections.abc import Callable
from pathlib import Path

from ansible import constants
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._ssh_options import ssh_file_options


def _ssh_file_options(known_hosts: str, private_file: str | None, public_file: str, public_key: str | None) -> str:
    scratch = Path(constants.DEFAULT_LOCAL_TMP)
    return ssh_file_options(known_hosts, private_file or "", public_file, public_key or "", scratch)


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[[str, str, str, str], str]]:
        """Return the filters by name."""
        return {"_ssh_file_options": _ssh_file_options}
