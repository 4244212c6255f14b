# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs an AWS module's logic in an action plugin, which saves packaging it, starting Python and importing boto3."""

from __future__ import annotations

import json
import sys
from abc import abstractmethod
from collections.abc import Mapping
from datetime import datetime
from functools import cached_property
from typing import Any, ClassVar

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase
from ansible_collections.amazon.aws.plugins.module_utils.botocore import HAS_BOTO3, get_aws_connection_info
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import aws_argument_spec

try:
    import boto3
    from botocore.exceptions import BotoCoreError
except ImportError:
    pass  # the module runs instead, and reports it

# Options that need AnsibleModule: it hides secrets in the output, and collects botocore's log
_MODULE_ONLY = {
    name
    for option, spec in aws_argument_spec().items()
    if spec.get("no_log") or option == "debug_botocore_endpoint_logs"
    for name in (option, *spec.get("aliases", ()))
}


class AwsTask:
    """The part of AnsibleAWSModule that the logic in module_utils uses, with one boto3 session for all clients."""

    def __init__(self, params: dict[str, Any], check_mode: bool) -> None:
        self.params, self.check_mode = params, check_mode

    @property
    def region(self) -> str:
        """The region of the options, or else of the environment."""
        return str(self._connection[1]["region_name"] or "")

    def client(self, service: str) -> Any:
        """A boto3 client."""
        session, options = self._connection
        return session.client(service, **options)

    @cached_property
    def _connection(self) -> tuple[Any, dict[str, Any]]:
        """On first use, so that a task without requests does not depend on the shell's AWS configuration."""
        region, endpoint_url, connection = get_aws_connection_info(self)
        session = boto3.session.Session(profile_name=connection.pop("profile_name", None))
        config = connection.pop("aws_config", None)
        return session, {"region_name": region, "endpoint_url": endpoint_url, "config": config, **connection}

    def fail_json(self, msg: str) -> None:
        """How amazon.aws reports connection options that contradict each other."""
        raise AnsibleAWSError(msg)


class AwsAction(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Runs perform() where the module would run in this Python and environment, and the module everywhere else."""

    TRANSFERS_FILES = False
    _supports_async = True

    argument_spec: ClassVar[Mapping[str, Any]]
    required_if: ClassVar[list[Any] | None] = None

    @abstractmethod
    def perform(self, task: Any) -> dict[str, Any]:
        """The module's result for an AwsTask.

        Raises:
            AnsibleAWSError: the task fails with this message.
        """

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The result of perform(), or that of the module."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        if not self._can_run_here(task_vars or {}):
            return result | self._run_module(task_vars)
        spec = {**aws_argument_spec(), **self.argument_spec}
        try:
            validation, _arguments = self.validate_argument_spec(spec, required_if=self.required_if)
            # As for a module, arguments and results pass through JSON
            params = json.loads(json.dumps(validation.validated_parameters, default=str))
            found = self.perform(AwsTask(params, bool(self._task.check_mode)))
        except (AnsibleActionFail, AnsibleAWSError, BotoCoreError) as error:  # as a result, so failed_when applies
            return result | {"failed": True, "msg": str(error)}
        return result | dict(json.loads(json.dumps(found, default=datetime.isoformat)))

    def _can_run_here(self, task_vars: Mapping[str, Any]) -> bool:
        task = self._task
        host = task_vars["ansible_delegated_vars"][task.delegate_to] if task.delegate_to else task_vars
        return (
            HAS_BOTO3
            and self._connection.transport == "local"
            and not (self._connection.become or task.async_val or any(task.environment or ()))
            and not (task.args.keys() & _MODULE_ONLY)
            and self._templar.template(host.get("ansible_python_interpreter")) == sys.executable
        )

    def _run_module(self, task_vars: dict[str, Any] | None) -> dict[str, Any]:
        is_async = bool(self._task.async_val) and not self._connection.has_native_async
        found = self._execute_module(task_vars=task_vars, wrap_async=is_async)
        return {key: value for key, value in found.items() if key != "invocation"}  # a URL in it may have a login
