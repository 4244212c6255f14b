# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Modules with options that mix secrets with ordinary values, such as the properties of a configuration file.

Such an option is not `no_log`: Ansible would mask each of its values, also one such as `1` or `true`, for the
rest of the run. The module's action plugin names the secrets in the option `hidden` instead.
The module removes them itself, because the connection prints its output from -vvv on.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.secrets import register_secrets

from .redaction import Redactor

# Other keys are data for later tasks, which a coincidence with a secret must not change
_TEXTS = ("msg", "cmd", "stdout", "stderr", "stdout_lines", "stderr_lines", "module_stdout", "module_stderr")


class MixedSecretsModule(AnsibleModule):  # type: ignore[misc] # ansible-core has no types
    """A module that neither returns nor logs its arguments, and has no secret in its messages and diffs."""

    def __init__(self, argument_spec: Mapping[str, Any], **options: Any) -> None:
        super().__init__({**argument_spec, "hidden": {"type": "list", "elements": "str", "default": []}}, **options)

    @property
    def redactor(self) -> Redactor:
        """Hides the values of `hidden`."""
        return Redactor(map(str, getattr(self, "params", {}).get("hidden") or ()))

    def log(self, msg: str, log_args: dict[str, Any] | None = None) -> None:
        """Write to the system log. Only the entry that lists the module's arguments has `log_args`."""
        if log_args:
            msg, log_args = "Invoked with arguments that may hold secrets", None
        super().log(msg, log_args=log_args)

    def warn(self, warning: str, **options: Any) -> None:
        """Add a warning to the result."""
        super().warn(self.redactor.values(warning), **options)

    def exit_json(self, **result: Any) -> Any:
        """End the module."""
        super().exit_json(**redacted_result(result, self.redactor))

    def fail_json(self, msg: str, **result: Any) -> Any:
        """End the module with a failure."""
        super().fail_json(**redacted_result({**result, "msg": msg}, self.redactor))


def redacted_result(result: Mapping[str, Any], redactor: Redactor) -> dict[str, Any]:
    """A module's result without its arguments, and without secrets in its messages, output and diffs."""
    texts = {key: redactor.values(result[key]) for key in _TEXTS if key in result}
    diff = {"diff": _redacted_diff(result["diff"], redactor)} if "diff" in result else {}
    return {**result, **texts, **diff, "invocation": {}}


def _redacted_diff(diff: Any, redactor: Redactor) -> Any:
    if isinstance(diff, list):
        return [_redacted_diff(one, redactor) for one in diff]
    if not all(isinstance(diff.get(side), str) for side in ("before", "after")):
        return redactor.values(diff)
    before, after = redactor.difference(diff["before"], diff["after"])
    return {**diff, "before": before, "after": after}


def hide(module: AnsibleModule, secrets: Iterable[str]) -> None:
    """Make Ansible hide these values, and no other value of the module's options."""
    module.no_log_values = set(secrets)
    register_secrets(module.no_log_values)
