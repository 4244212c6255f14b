# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The control node's side of modules that get settings with secrets."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, ClassVar

from ansible.plugins.action import ActionBase
from ansible.template import Templar

from ..module_utils.common.redaction import Redactor
from ..module_utils.common.secret_parts import leaves
from .secret_values import secrets_in
from .wait_action import WaitAction


def with_hidden(
    arguments: Mapping[str, Any], templar: Templar, loader: Any, on_the_host: Collection[str] = ()
) -> dict[str, Any]:
    """The arguments for a MixedSecretsModule, with the secrets among them as `hidden`.

    The host gets no other secret, except those of the settings in `on_the_host`, which the module may read there.
    """
    given = "\n".join(map(str, leaves(arguments)))
    hidden = {secret for secret in secrets_in(templar, loader) if Redactor([secret]).finds(given)}
    hidden |= secrets_in(templar, loader, on_the_host) if on_the_host else set()
    return {**arguments, "hidden": [*arguments.get("hidden", ()), *sorted(hidden)]}


class RedactingAction(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Runs a MixedSecretsModule."""

    TRANSFERS_FILES = False
    _supports_async = True
    on_the_host: ClassVar[tuple[str, ...]] = ()

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The module's result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        arguments = with_hidden(self._task.args, self._templar, self._loader, self.on_the_host)
        is_async = bool(self._task.async_val)
        return result | dict(self._execute_module(module_args=arguments, task_vars=task_vars, wrap_async=is_async))


class RedactingWaitAction(WaitAction):
    """Runs a MixedSecretsModule that reads Hadoop's configuration, or starts a program that may print it."""

    def arguments(self) -> dict[str, Any]:
        """The task's, and the secrets to hide."""
        return with_hidden(self._task.args, self._templar, self._loader, ["driver_vm_properties"])
