# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _support_bundle."""

from __future__ import annotations

import os
import platform
from collections.abc import Mapping
from importlib import metadata
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.common.advice import file_advice
from ..module_utils.common.redaction import HIDDEN, named_secrets
from ..module_utils.diagnostics.bundle import archive, bundle_files, evidence_of, state_secrets
from ..module_utils.diagnostics.evidence import Evidence
from ..module_utils.state.directory import write
from ..plugin_utils.next_commands import public_settings
from ..plugin_utils.plain_values import plain
from ..plugin_utils.role_options import ROLES, read_role_options
from ..plugin_utils.secret_values import secrets_in

_SPEC = {
    "path": {"type": "path", "required": True},
    "state_dir": {"type": "path", "required": True},
    "max_bytes": {"type": "int", "required": True},
    "registered": {"type": "str", "required": True},
    "status": {"type": "dict", "required": True},
    "problems": {"type": "list", "elements": "str", "default": []},
    "collections": {"type": "dict", "default": {}},
}
_SECRET_VARIABLES = ("AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "LAMBDAFS_BACKUP_PASSPHRASE")


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Reads the evidence from the hosts' variables, which keeps its secrets out of the task's arguments."""

    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Write the archive unless in check mode, and return `missing`."""
        variables = task_vars or {}
        result: dict[str, Any] = super().run(tmp, variables) | {"changed": False}
        given = plain(self.validate_argument_spec(_SPEC)[1])
        settings, secrets = self._settings(variables)
        documents = {"settings.json": settings, "status.json": given["status"], "versions.json": _versions(given)}
        path = Path(given["path"])
        try:
            secrets += state_secrets(Path(given["state_dir"]))
            files, missing = bundle_files(_sources(variables, given), documents, secrets, given["max_bytes"])
            if not self._task.check_mode:
                write(path.parent, path.name, archive(path.name.removesuffix(".tar.gz"), files))
        except OSError as error:
            expected = "expected a readable lambdafs_state_dir and a writable support_bundle_dir"
            advice = file_advice(error, "correct them")
            return result | {"failed": True, "msg": f"Could not write {path} ({error}), {expected}: {advice}"}
        return result | {"missing": missing}

    def _settings(self, variables: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
        """The settings without any value that may be secret, and the secrets in them and in the environment."""
        specs = {name: spec for options in read_role_options(ROLES).values() for name, spec in options.items()}
        values = {}
        for name in specs.keys() & variables.keys():
            try:
                values[name] = plain(self._templar.template(variables[name]))
            except AnsibleError:
                values[name] = None  # it depends on a VM's variables
        secrets = [str(value) for name, value in values.items() if value and specs[name].get("no_log")]
        secrets += [*named_secrets(values), *(os.environ.get(name, "") for name in _SECRET_VARIABLES)]
        secrets += secrets_in(self._templar, self._loader)
        for host in variables["groups"]["all"]:
            own = self._templar.copy_with_new_env(available_variables=variables["hostvars"].raw_get(host))
            secrets += secrets_in(own, self._loader)
        return public_settings(values, HIDDEN), secrets


def _sources(variables: Mapping[str, Any], given: Mapping[str, Any]) -> dict[str, Evidence]:
    hosts = [host for host in variables["groups"]["all"] if host != "localhost"]
    sources = {f"vms/{host}": evidence_of(variables["hostvars"][host].get(given["registered"])) for host in hosts}
    for vm in (vm for tier in given["status"].get("tiers", []) for vm in tier["vms"]):
        if vm["name"] not in hosts and vm["id"] not in hosts:
            problem = f"the instance is {vm['state']}, and not in the inventory"
            sources[f"vms/{vm['name'] or vm['id']}"] = Evidence(problems=[problem])
    if given["registered"] in variables:
        sources["kubernetes"] = evidence_of(variables[given["registered"]])
    return sources | {"status": Evidence(problems=given["problems"])}


def _versions(given: Mapping[str, Any]) -> dict[str, Any]:
    return {
        "collections": given["collections"],
        "platform": platform.platform(),
        "python": platform.python_version(),
        "python_packages": sorted(f"{package.name} {package.version}" for package in metadata.distributions()),
    }
