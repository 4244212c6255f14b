# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _own_hosts_check."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase

from ..module_utils.own_hosts.connections import SETTINGS as PORTS
from ..module_utils.own_hosts.inventory import group_problems, tiers_by_host
from ..module_utils.own_hosts.job import job_state_problems
from ..module_utils.own_hosts.obstacles import SETTINGS, needed_paths
from ..module_utils.own_hosts.settings import NO_CLOUD, aws_settings, given_problems, scope_problems
from ..module_utils.settings.paths import local_path
from ..plugin_utils.given_settings import given, setting_defaults
from ..plugin_utils.role_options import ROLES, read_role_options

_OF_EACH_HOST = ("private_ip_address", "lambdafs_index", "ndb_datanode_data_device", *SETTINGS, *PORTS)
_SPEC = {
    "scope": {"type": "dict", "required": True},
    "directory": {"type": "path", "required": True},
    "is_repeated": {"type": "bool", "default": False},
}


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Rejects what cannot work on the user's own machines, before any of them is contacted."""

    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars) | {"changed": False}
        _validation, options = self.validate_argument_spec(_SPEC)
        variables = task_vars or {}
        hostvars, groups = variables["hostvars"], variables["groups"]
        tiers = tiers_by_host(groups)
        problems = [*_cloud_problems(hostvars, ["localhost", *tiers])]
        problems = problems or [*scope_problems(options["scope"]["playbook"], options["scope"]["tags"])]
        if not problems and not options["is_repeated"]:
            problems = [*group_problems(groups), *_settings_problems(hostvars, groups, tiers)]
            if "awx_job_id" in variables:
                mounts = Path("/proc/self/mounts").read_text(encoding="utf-8", errors="replace")
                problems += job_state_problems(Path(options["directory"]).resolve(), mounts)
        if problems:
            return result | {"failed": True, "msg": "\n".join(dict.fromkeys(problems))}
        documented = {name: setting_defaults()[name] for name in SETTINGS | PORTS}
        settings = {host: documented | given(hostvars, host, _OF_EACH_HOST) for host in tiers}
        paths = {host: needed_paths([*tiers[host], "ndb_sql"], settings[host]) for host in tiers}
        storage = {host: _storage(settings[host]) for host in groups.get("ndb_datanode", ())}
        return result | {"settings": settings, "paths": paths, "storage": storage}


def _storage(settings: Mapping[str, Any]) -> str:
    device = str(settings.get("ndb_datanode_data_device") or "").strip()
    return device if device.startswith("/") else str(settings["ndb_common_datanode_data_dir"])


def _cloud_problems(hostvars: Any, hosts: list[str]) -> Iterator[str]:
    for host in hosts:
        cloud = given(hostvars, host, ["lambdafs_cloud"]).get("lambdafs_cloud", "aws")
        if cloud != NO_CLOUD:
            yield (
                f"lambdafs_cloud is {cloud!r} for {host}, expected aws or {NO_CLOUD} for the whole deployment: set it "
                "once, in the variables of the group all"
            )
            return


def _settings_problems(hostvars: Any, groups: Mapping[str, Any], hosts: Mapping[str, Any]) -> Iterator[str]:
    of_aws = aws_settings(read_role_options(ROLES))
    for host in ("localhost", *hosts):
        yield from given_problems(given(hostvars, host, {"backup_location", *of_aws}), groups, of_aws)
        # A variable overrides the keyword `become: false` of the tasks that write the user's own files
        if boolean(given(hostvars, host, ["ansible_become"]).get("ansible_become"), strict=False):
            yield "ansible_become is true, expected it unset: remove it; the playbooks use sudo where they need it"
    cluster = given(hostvars, "localhost", ["lambdafs_eks", "lambdafs_kubeconfig"])
    if boolean(cluster.get("lambdafs_eks", "lambdafs_kubeconfig" in cluster), strict=False):
        path = local_path(str(cluster.get("lambdafs_kubeconfig") or ""))
        if not Path(path).is_file():
            yield (
                f"lambdafs_kubeconfig is {path or 'not set'}, expected the kubeconfig file of your Kubernetes cluster: "
                "correct it, or remove it and lambdafs_eks to deploy HopsFS alone"
            )
