# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._aws_retry)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase
from ansible_collections.amazon.aws.plugins.module_utils.modules import aws_argument_spec

from ..module_utils.aws.module_retries import create_and_run
from ..module_utils.common.failure_text import failure_text

_CONNECTION = {name for option, spec in aws_argument_spec().items() for name in (option, *spec.get("aliases", ()))}


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Run an AWS module, and repeat it while AWS does not know a new resource."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        arguments = dict(self._task.args)
        module = arguments.pop("module")
        arguments |= arguments.pop("arguments", {})
        connection = {name: value for name, value in arguments.items() if name in _CONNECTION}

        def execute(name: str, options: Mapping[str, Any]) -> dict[str, Any]:
            return dict(self._execute_module(name, dict(options), task_vars=task_vars))

        def create(options: Mapping[str, Any]) -> dict[str, Any]:
            return execute("lambdafs.cluster._ec2_create", {**connection, **options})

        def listing(kind: str, tags: Mapping[str, str]) -> Any:
            options = connection | {"cluster_name": tags["Cluster"], "project": tags["Project"], "kinds": [kind]}
            found = execute("lambdafs.cluster.aws_deployment_info", options)
            if found.get("failed"):
                raise AnsibleActionFail(failure_text(found))
            return found["resources"][kind]

        try:
            if self._task.check_mode:
                return result | execute(module, arguments)
            return result | create_and_run(module, arguments, create, lambda options: execute(module, options), listing)
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
