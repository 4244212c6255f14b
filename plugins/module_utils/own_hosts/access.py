# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Explains why Ansible cannot run modules, or become root, on one of the user's own machines."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass

from .inspection import MINIMUM_PYTHON

# As _own_host_info and each ansible-core report it
_NO_PYTHON = re.compile(r"requires (a minimum of )?Python|module interpreter .* was not found")
_ABOUT_PASSWORD = re.compile(r"password|authenticat", re.IGNORECASE)
_ON_CONTROL_NODE = {"backup": {"list", "verify"}, "restore": {"state"}}
_WITHOUT_SOME_HOSTS = ("backup", "support_bundle", "teardown")


def python_problem(host: str, failure: str) -> str:
    """The message if a module has failed for lack of a recent Python, or an empty string."""
    if not _NO_PYTHON.search(failure):
        return ""
    return (
        f"{host} has no usable Python ({failure}); expected {'.'.join(map(str, MINIMUM_PYTHON))} or newer: use Ubuntu "
        "22.04, Debian 12 or a later release with its package python3, and set ansible_python_interpreter to "
        "/usr/bin/python3 if another is selected"
    )


def uses_hosts(playbook: str, tags: Collection[str]) -> bool:
    """Whether a run does more than read backups on the control node."""
    return not set(tags) <= _ON_CONTROL_NODE.get(playbook, set())


@dataclass(frozen=True)
class BecomeFailure:
    """A failed attempt to become root on a host that is reachable.

    Attributes:
        host: its name.
        text: what Ansible or sudo has reported.
        has_password: whether the run has a password for it.
    """

    host: str
    text: str
    has_password: bool

    @property
    def message(self) -> str:
        """With the remedy."""
        found = f"Could not become root on {self.host} ({self.text})"
        if self._needs_terminal:
            return (
                f"{found}; its sudoers has the rule requiretty, expected sudo to work without a terminal: set "
                "ansible_pipelining to false for the host, or add 'Defaults:YOUR_LOGIN !requiretty' with visudo"
            )
        if not self._is_about_password:
            return f"{found}; expected ansible_user to run any command with sudo: install sudo, or correct its rules"
        if self.has_password:
            return f"{found}; expected sudo to accept the password: correct the one for -K or ansible_become_password"
        return f"{found}; expected a password for sudo: pass -K, or --become-password-file without a terminal"

    def ends_run(self, playbook: str, tags: Collection[str]) -> bool:
        """Whether the run is certain to need this host's root, or would report its servers as unreachable."""
        if playbook == "status":
            return self._is_about_password or self._needs_terminal
        return "all" in tags and playbook not in _WITHOUT_SOME_HOSTS

    @property
    def _is_about_password(self) -> bool:
        return bool(_ABOUT_PASSWORD.search(self.text))

    @property
    def _needs_terminal(self) -> bool:
        return "must have a tty" in self.text
