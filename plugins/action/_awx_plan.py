# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _awx_plan."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.template import trust_as_template
from ansible.utils.display import Display

from ..module_utils.awx.credentials import Credentials
from ..module_utils.awx.existing import Existing, Found
from ..module_utils.awx.job_settings import BACKUP_LOCATION, JobSettings, job_settings, names_for_jobs
from ..module_utils.awx.plan import awx_plan
from ..module_utils.awx.repository import RECORD, record_of
from ..module_utils.common.secret_parts import SECRET_VALUES, Secret, has_secret, marked
from ..module_utils.vms.ssh_keys import KeyFile, key_pair_problems, read_key_file, read_private_key
from ..plugin_utils.misplaced_settings import COLLECTION, encrypted_names, files_of_some_hosts
from ..plugin_utils.operator_settings import OperatorSettings
from ..plugin_utils.plain_values import plain
from ..plugin_utils.role_options import ROLES, read_role_options
from ..plugin_utils.variable_files import variables_in
from ._validate_settings import unknown_settings

_TEXTS = ("organization", "name", "project_url", "image", "access_key", "secret_key", "private_file", "public_file")
_SPEC = {
    **{name: {"type": "str", "required": True} for name in _TEXTS},
    **{name: {"type": "dict", "required": True} for name in ("overrides", "named_credentials", "schedules")},
    "templates": {"type": "list", "elements": "dict", "required": True},
}
_IDENTITY = ("lambdafs_cluster_name", "lambdafs_project", "lambdafs_region")
_FROM_ENVIRONMENT = {"lambdafs_software": "LAMBDAFS_SOFTWARE", "backup_passphrase": "LAMBDAFS_BACKUP_PASSPHRASE"}
_PUBLIC_KEY = "lambdafs_ssh_public_key"
_PUBLIC = (*_IDENTITY, _PUBLIC_KEY)
"""The role reads these from the plan, and AWS shows them."""
_QUERY = "query('awx.awx.controller_api', endpoint, query_params=filters, return_all=true)"


def _marked(name: str, value: Any, is_hidden: bool) -> Any:
    if name in _PUBLIC:
        return value
    return Secret(value) if is_hidden and has_secret(value, in_secret_place=True) else marked(value)


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Plans the objects of a deployment in AWX."""

    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the plan. It has secrets, so the task is not logged, and errors are returned in `problems`."""
        result: dict[str, Any] = super().run(tmp, task_vars) | {"changed": False}
        try:
            return result | self._plan(plain(self.validate_argument_spec(_SPEC)[1]), task_vars or {})
        except AnsibleError as error:
            return result | {"problems": [" ".join(str(error).split())]}

    def _plan(self, wanted: dict[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        existing = Existing(self._query, wanted["organization"], wanted["name"])
        settings = self._settings(wanted["overrides"], variables, existing.variables)
        credentials = Credentials(existing)
        named = {purpose: str(name) for purpose, name in wanted["named_credentials"].items() if name}
        for purpose, name in named.items():
            credentials.use(purpose, name)
        if "aws" not in named:
            credentials.store_aws(wanted["access_key"].strip(), wanted["secret_key"].strip(), os.environ)
        private = read_private_key("" if "machine" in named else wanted["private_file"])
        text = settings.variables.get(_PUBLIC_KEY)
        public = KeyFile("", text) if text else read_key_file(wanted["public_file"])
        settings.problems += key_pair_problems(private, public)
        settings.variables[_PUBLIC_KEY] = public.text.strip()
        if "machine" not in named:
            credentials.store_machine(str(self._templar.template(variables["lambdafs_ssh_user"])), private)
        for name, value in sorted(settings.secrets.items()):
            credentials.store_secret(name, value, " and ".join(settings.parts) if name == SECRET_VALUES else "")
        plan = awx_plan(wanted, settings, credentials, existing)
        for warning in plan["notices"]:
            Display().warning(warning)
        return plan

    def _settings(
        self, overrides: Mapping[str, Any], variables: dict[str, Any], stored: Mapping[str, Any]
    ) -> JobSettings:
        specs = read_role_options(ROLES)
        readable, secret = names_for_jobs(specs)
        sources = variables.get("ansible_inventory_sources", [])
        operator = OperatorSettings(
            variables, self._templar, readable | secret, encrypted_names(self._loader, sources) | secret
        )
        names = (operator.names & (readable | secret) | {*_IDENTITY}) - {*overrides}
        given: dict[str, Any] = {
            name: marked(os.environ[key])
            for name, key in _FROM_ENVIRONMENT.items()
            if os.environ.get(key) and name not in overrides
        }
        problems = unknown_settings(operator.names | {*overrides}, specs)
        for name in sorted(names):
            try:
                if name in {*secret, *_PUBLIC, BACKUP_LOCATION}:
                    given[name] = _marked(name, operator.evaluated(name), operator.is_hidden(name))
                else:
                    given[name] = operator.portable(name)
            except AnsibleError as error:
                problems.append(f"{name} has no value on this machine ({error}), expected one: set it in awx_settings")
        for_jobs = {
            name: _marked(name, value, operator.is_hidden("awx_settings", name)) for name, value in overrides.items()
        }
        found = job_settings(given, for_jobs, secret, stored)
        found.problems += [*problems, *self._unreachable_files(sources, overrides, secret)]
        # The record has digests of the values, from which a weak password could be guessed
        found.variables[RECORD] = record_of(COLLECTION, readable - {*found.parts}, {*overrides, *found.parts})
        return found

    def _unreachable_files(
        self, sources: list[str], overrides: Collection[str], secret: Collection[str]
    ) -> Iterator[str]:
        """Return a message for each file of host or group settings that AWX's inventory sync would not find."""
        for file, names in files_of_some_hosts(self._loader, sources):
            copy = COLLECTION / "inventory" / "awx" / file.path.relative_to(file.entry.parents[1])
            left = sorted({*names} - {*overrides})
            values = variables_in(self._loader, file.path) or {}
            if secrets := [name for name in left if has_secret(values[name], name in secret)]:
                yield (
                    f"{file.path} sets {secrets[0]} for {file.entity} only, and AWX would store its secret in clear; "
                    "expected it to be set for all hosts: move it to group_vars/all, or set it in awx_settings"
                )
            elif left and not (copy.is_file() and copy.read_bytes() == file.path.read_bytes()):
                yield (
                    f"{file.path} sets {left[0]} for {file.entity} only, expected that file where AWX reads it: copy "
                    f"it to {copy}, and push that"
                )

    def _query(self, endpoint: str, filters: dict[str, str]) -> list[Found]:
        templar = self._templar.copy_with_new_env(available_variables={"endpoint": endpoint, "filters": filters})
        try:
            return list(plain(templar.evaluate_expression(trust_as_template(_QUERY))))
        except AnsibleError as error:
            expected = "expected AWX at CONTROLLER_HOST, and a valid CONTROLLER_OAUTH_TOKEN or other login"
            raise AnsibleError(f"Could not query AWX's {endpoint} ({error}); {expected}") from None
