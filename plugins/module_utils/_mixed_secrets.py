# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options that mix secrets with ordinary values, such as the properties of a configuration file.

Up to ansible-core 2.21 such an option is `no_log`, and the module then narrows down what its result hides. Since 2.22
every value of a `no_log` option is masked in all output for the rest of the run, also one such as `1` or `true`. There
the option is not `no_log`, and the module registers the real secrets.

The arguments stay out of the system log with every version: Ansible does not mask a nested secret of several lines.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from ansible.module_utils.basic import AnsibleModule

try:
    from ansible.module_utils.secrets import register_secrets
except ImportError:
    register_secrets = None

NO_LOG = register_secrets is None
"""The value of `no_log` for such an option."""


class MixedSecretsModule(AnsibleModule):  # type: ignore[misc] # ansible-core has no types
    """A module with such an option."""

    def log(self, msg: str, log_args: dict[str, Any] | None = None) -> None:
        """Write to the system log. Only the entry that lists the module's arguments has `log_args`."""
        if log_args:
            msg, log_args = "Invoked with arguments that may hold secrets", None
        super().log(msg, log_args=log_args)


def hide(module: AnsibleModule, secrets: Iterable[str]) -> None:
    """Make Ansible hide these values, and no other value of the module's options."""
    module.no_log_values = set(secrets)
    if register_secrets:
        register_secrets(module.no_log_values)
