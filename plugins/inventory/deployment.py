# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The VMs of the deployment that the settings name."""

from __future__ import annotations

DOCUMENTATION = r"""
name: deployment
short_description: EC2 instances of the deployment that the settings name
version_added: 0.2.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Runs P(amazon.aws.aws_ec2#inventory) with the settings of the playbooks available in its templates, which that
    plugin alone does not offer.
  - A setting such as C(lambdafs_cluster_name) comes, in order of precedence, from C(-e), from C(group_vars/all) beside
    any inventory of the run, from the group C(all) of an inventory that was read before this one, and from the default
    of the role C(lambdafs.cluster.settings), which reads the environment. AWX passes no variables to an inventory, so
    C(LAMBDAFS_INVENTORY_PROJECT) in the environment replaces the default of C(lambdafs_project).
  - Records which deployment it queried, so that playbooks can reject the inventory of another one.
  - Sets the sizing that the deployment remembers, such as C(lambdafs_size) and the counts and types of its VMs, as
    variables of the group C(all), unless they are set elsewhere. AWX would store those as settings, so
    C(ansible-inventory --list) exports them in one internal variable, which the playbooks apply.
  - Sets the defaults of C(lambdafs_ndb_database) and C(lambdafs_hopsfs_database) to the deployment's databases.
  - Skips the nodes of EKS, which carry the same tags as the VMs, so the file needs no C(exclude_filters).
  - Fails if EC2 cannot be queried, or if Ansible skips a file with settings, such as C(all.yml) next to a directory
    C(all). Set C(any_unparsed_is_failed) to have that end the run.
  - Fails in a checkout that has an inventory of your own machines, unless C(-i) or C(ANSIBLE_INVENTORY) is given.
options:
  plugin:
    description: Name of this plugin. All other options are those of P(amazon.aws.aws_ec2#inventory).
    type: str
    required: true
    choices: [lambdafs.cluster.deployment]
"""

EXAMPLES = r"""
plugin: lambdafs.cluster.deployment
regions: ["{{ lambdafs_region }}"]
filters:
  tag:Cluster: "{{ lambdafs_cluster_name }}"
"""

import os
import sys
from collections.abc import Mapping
from functools import lru_cache, partial
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleError, AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.plugins.loader import inventory_loader
from ansible.template import Templar
from ansible.utils.vars import combine_vars, load_extra_vars
from ansible.vars.plugins import get_vars_from_inventory_sources
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..module_utils.aws.deployment.kinds import Owner
from ..module_utils.aws.sizing.tags import SIZE, remembered, remembered_settings, sizing_tags
from ..module_utils.eks.nodes import NODE_COMPONENTS
from ..module_utils.settings.blanks import blank_problem
from ..module_utils.settings.paths import local_path
from ..module_utils.software.tags import software_tags
from ..module_utils.state.databases import default_databases
from ..plugin_utils.aws_environment import profile_problem
from ..plugin_utils.inventory_errors import query_problem, unreadable_file
from ..plugin_utils.misplaced_settings import COLLECTION, CONNECTION_SETTINGS, hidden_settings, stray_arguments
from ..plugin_utils.own_inventories import unchosen_inventory_problem
from ..plugin_utils.remembered_sizing import read_sizing

DEFAULTS = Path(__file__).resolve().parents[2] / "roles" / "settings" / "defaults" / "main.yml"
_VARS = DEFAULTS.parents[1] / "vars" / "main.yml"
FINDER = "amazon.aws.aws_ec2"
LEFT_OUT = ("left_out", "without_sql_node")
"""Groups that playbooks/plays/vms.yml fills, and that plays exclude."""
_RESIZED = ("resizing", "growing")
"""Groups that playbooks/plays/resize.yml fills."""
IDENTITY = {"cluster_name": "lambdafs_cluster_name", "project": "lambdafs_project", "region": "lambdafs_region"}


class _Settings(Templar):  # type: ignore[misc] # ansible-core has no types
    """Fills in templates for the plugin that asks EC2, which gives an option that Ansible would look up each time."""

    def template(self, variable: Any, disable_lookups: bool = False, **options: Any) -> Any:
        del disable_lookups  # Ansible ignores it, after a search for the plugin that its warning would name
        return super().template(variable, **options)


class _Loader:
    """Gives the plugin that queries EC2 the inventory file as if it named that plugin; loads all others unchanged."""

    def __init__(self, loader: Any, path: str, config: Mapping[str, Any]) -> None:
        self._loader, self._path, self._config = loader, path, config

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def load_from_file(self, file_name: str, *arguments: Any, **options: Any) -> Any:
        if file_name == self._path:
            # boto3 reads AWS_PROFILE itself. As an option it conflicts with access keys, which playbooks report
            has_profile = self._config.keys() & {"profile", "aws_profile", "boto_profile"}
            return {**({} if has_profile else {"profile": ""}), **self._config, "plugin": FINDER}
        return self._loader.load_from_file(file_name, *arguments, **options)


class InventoryModule(BaseInventoryPlugin):  # type: ignore[misc] # ansible-core has no types
    """Hands the settings to the plugin that asks EC2."""

    NAME = "lambdafs.cluster.deployment"

    def verify_file(self, path: str) -> bool:
        return path.endswith((".yml", ".yaml")) and bool(super().verify_file(path))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        """Add the VMs to the inventory.

        Raises:
            AnsibleError: the file is not for this plugin, settings cannot be read or have no value, EC2 cannot be
                queried, or a VM's variables or groups cannot be composed.
        """
        super().parse(inventory, loader, path, cache)
        config = self._read_config_data(path)
        # Plays warn about groups that do not exist
        for group in ("aws_ec2", *(config.get("groups") or {}), *LEFT_OUT, *_RESIZED):
            inventory.add_group(group)
        defaults = combine_vars(
            *(loader.load_from_file(str(file), trusted_as_template=True) for file in (DEFAULTS, _VARS))
        )
        defaults["lambdafs_project"] = os.environ.get("LAMBDAFS_INVENTORY_PROJECT") or defaults["lambdafs_project"]
        given = self._given_settings(path)
        variables = combine_vars(defaults, given)
        settings = _Settings(loader=loader, variables=variables)
        _reject(unchosen_inventory_problem(COLLECTION, path, sys.argv[1:], os.environ))
        if _value(settings, "lambdafs_cloud") != "aws":
            raise AnsibleParserError(
                f"lambdafs_cloud is {_value(settings, 'lambdafs_cloud')!r}, expected aws with {path}, which queries "
                "EC2: pass the inventory of your own machines with -i"
            )
        sought = {key: _value(settings, name) for key, name in IDENTITY.items()}
        finder = inventory_loader.get(FINDER)
        if finder is None:
            raise AnsibleParserError(f"{FINDER} is missing; expected it beside this collection; install amazon.aws")
        if not config.keys() & {"profile", "aws_profile", "access_key"}:
            _reject(profile_problem(os.environ))
        finder.templar = settings
        finder.client = lru_cache(finder.client)  # each query would create a client, and so parse EC2's API model
        self._add_vms(finder, _Loader(loader, path, config), path, cache, sought["region"])
        inventory.set_variable("all", "__lambdafs_inventory", {**sought, "path": path})
        settings.available_variables = variables  # the finder has left those of a host there
        sizing, tags = self._sizing(finder, sought, defaults, _state_dir(settings))
        inventory.set_variable("all", "__lambdafs_sizing_tags", sizing_tags(tags))
        inventory.set_variable("all", "__lambdafs_software_tags", software_tags(tags))
        inventory.set_variable("all", "__lambdafs_databases", default_databases(tags, is_new=not tags))
        # AWX stores the variables of a listing, where they would count as the user's settings
        if context.CLIARGS.get("list"):
            inventory.set_variable("all", "__lambdafs_listed_sizing", sizing)
            return
        # Plays have all defaults from a role, `ansible HOST -m MODULE` has not
        implied = {name: defaults[name] for name in CONNECTION_SETTINGS if name not in inventory.groups["all"].vars}
        implied |= remembered_settings(sizing, given, _value(settings, SIZE))
        for name, value in implied.items():
            inventory.set_variable("all", name, value)
        # So that awx.yml does not take them for the user's settings
        inventory.set_variable("all", "__lambdafs_implied", implied)

    def _sizing(
        self, finder: Any, sought: Mapping[str, str], defaults: Mapping[str, Any], state_dir: Path | None
    ) -> tuple[dict[str, Any], dict[str, str]]:
        """The sizing that the deployment remembers, and the tags of its security group."""

        def default(name: str, of_size: str) -> str:
            return _value(Templar(loader=self.loader, variables={**defaults, SIZE: of_size}), name)

        owner = Owner(sought["cluster_name"], sought["project"], sought["region"])
        try:
            stored, tags = read_sizing(partial(finder.client, region=sought["region"]), owner, default, state_dir)
        except (AnsibleAWSError, ValueError) as error:
            raise AnsibleParserError(f"Could not read the sizing of {sought['cluster_name']}: {error}") from None
        return remembered(stored, default), tags

    def _given_settings(self, path: str) -> dict[str, Any]:
        """All variables that the user has set for every host, as a playbook of this run sees them."""
        extra = load_extra_vars(self.loader)
        sources = context.CLIARGS.get("inventory") or [path]
        for problem in (*stray_arguments(extra), *hidden_settings(self.loader, sources)):
            raise AnsibleParserError(problem)
        everyone = self.inventory.groups["all"]
        try:
            beside = get_vars_from_inventory_sources(self.loader, sources, [everyone], "task")
        except AnsibleError as error:
            raise AnsibleParserError(unreadable_file(error) or str(error)) from None
        return dict(combine_vars(combine_vars(everyone.get_vars(), beside), extra))

    def _add_vms(self, finder: Any, loader: _Loader, path: str, cache: bool, region: str) -> None:
        before = set(self.inventory.hosts)
        try:
            finder.parse(self.inventory, loader, path, cache=cache)
        except Exception as error:  # not AnsibleError alone: a proxy's error page fails in botocore's parser
            if set(self.inventory.hosts) != before:  # EC2 has answered
                raise
            raise AnsibleParserError(f"Could not query EC2: {query_problem(finder, region, error)}") from None
        for name in set(self.inventory.hosts) - before:
            if _is_eks_node(self.inventory.hosts[name].vars):
                self.inventory.remove_host(self.inventory.hosts[name])


def _reject(problem: str) -> None:
    """End the run if there is a problem."""
    if problem and constants.INVENTORY_ANY_UNPARSED_IS_FAILED:
        # The run ends either way, but Ansible would bury the cause under the errors of its other plugins
        raise SystemExit(f"[ERROR]: {problem}")
    if problem:
        raise AnsibleParserError(problem)


def _is_eks_node(variables: Mapping[str, Any]) -> bool:
    """The name of the variable with the tags depends on the inventory file and on the version of amazon.aws."""
    tags = (value for name, value in variables.items() if name.endswith("tags") and isinstance(value, Mapping))
    return any(one.get("Component") in NODE_COMPONENTS for one in tags)


def _state_dir(settings: Templar) -> Path | None:
    """None if the setting uses a variable that only plays have."""
    try:
        return Path(local_path(_value(settings, "lambdafs_state_dir")))
    except AnsibleParserError:
        return None


def _value(settings: Templar, name: str) -> str:
    try:
        value = settings.template(settings.available_variables[name])
    except AnsibleError as error:
        raise AnsibleParserError(f"{name} has no value ({error}); expected str; correct it") from None
    if value is None:
        raise AnsibleParserError(blank_problem(name))
    return str(value)
