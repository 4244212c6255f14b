# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The VMs of the deployment that the settings name."""

from __future__ import annotations

DOCUMENTATION = r"""
name: deployment
short_description: The VMs of the deployment that the settings name
version_added: 0.2.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Lets P(amazon.aws.aws_ec2#inventory) find the VMs, with the settings of the playbooks in its templates.
  - A setting such as C(lambdafs_cluster_name) comes, the strongest first, from C(-e), from C(group_vars/all) beside any
    inventory of the run, from the group C(all) of an inventory that was read before this one, and from the default of
    the role C(lambdafs.cluster.settings), which reads the environment.
  - Sets C(__lambdafs_inventory) for all hosts, by which playbooks see whose VMs were looked for.
  - Where EC2 cannot be asked, there are no hosts, and a warning says why. C(ansible-inventory) fails instead, since
    what takes over its answer, such as AWX, would drop all VMs.
  - In playbooks the control node gets the connection P(lambdafs.cluster.forked#connection), unless an inventory has
    C(localhost).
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

from collections.abc import Iterable
from pathlib import Path
from typing import Any

from ansible import context
from ansible.errors import AnsibleError, AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.plugins.loader import action_loader, inventory_loader
from ansible.template import Templar
from ansible.utils.vars import combine_vars
from ansible.vars import plugins as vars_plugins
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.last_word import last_word
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.misplaced_settings import (
    misplaced_settings,
    partial_settings,
)
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.preloading import copy_yaml_fast, preload
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.waking import wake_on_results

DEFAULTS = Path(__file__).resolve().parents[2] / "roles" / "settings" / "defaults" / "main.yml"
FINDER = "amazon.aws.aws_ec2"
CONNECTION = "lambdafs.cluster.forked"
ACTIONS = Path(__file__).resolve().parents[1] / "plugin_utils" / "actions"
_LEFT_OUT = (
    "--start-at-task leaves out the checks before that task, and the facts that later tasks take from them; "
    "where one of these is undefined, run a part by --tags instead, or all"
)
# The settings that say how a VM is reached. Plays have all defaults from a role; `ansible HOST -m MODULE` has no role
REACH = (
    "lambdafs_bastion",
    "lambdafs_cluster_name",
    "lambdafs_connection",
    "lambdafs_host_keys",
    "lambdafs_ssh_private_key_file",
    "lambdafs_ssh_user",
    "lambdafs_state_dir",
)
LEFT_OUT = ("left_out", "without_sql_node")
"""Groups that playbooks/vms.yml fills, and that plays exclude."""
IDENTITY = {"cluster_name": "lambdafs_cluster_name", "project": "lambdafs_project", "region": "lambdafs_region"}


class _Settings(Templar):  # type: ignore[misc] # ansible-core has no types
    """Fills in templates for the plugin that asks EC2, which gives an option that Ansible would look up each time."""

    def template(self, variable: Any, disable_lookups: bool = False, **options: Any) -> Any:
        del disable_lookups  # Ansible ignores it, after a search for the plugin that its warning would name
        return super().template(variable, **options)


class InventoryModule(BaseInventoryPlugin):  # type: ignore[misc] # ansible-core has no types
    """Hands the settings to the plugin that asks EC2."""

    NAME = "lambdafs.cluster.deployment"

    def verify_file(self, path: str) -> bool:
        return path.endswith((".yml", ".yaml")) and bool(super().verify_file(path))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        """Add the VMs to the inventory.

        Raises:
            AnsibleError: the file is not for this plugin.
            SystemExit: settings cannot be read or have no value, or a VM's variables or groups cannot be made.
        """
        with last_word(self.display):
            super().parse(inventory, loader, path, cache)
        tiers = self._read_config_data(path).get("groups") or {}
        for group in ("aws_ec2", *tiers, *LEFT_OUT):  # without a VM as well, or plays warn that there is no such group
            inventory.add_group(group)
        with last_word(self.display):
            self._find(inventory, loader, path, cache)

    def _find(self, inventory: Any, loader: Any, path: str, cache: bool) -> None:
        if stray := self._vars.get("_raw_params"):
            raise AnsibleParserError(
                f"-e has {stray!r} outside of a value, expected name=value: leave out blanks, or quote the value"
            )
        settings = _Settings(loader=loader, variables=self._settings(path))
        sought = {key: _value(settings, name) for key, name in IDENTITY.items()}
        inventory.set_variable("all", "__lambdafs_inventory", {**sought, "path": path})

        if context.CLIARGS.get("start_at_task"):
            self.display.warning(_LEFT_OUT)
        listing = bool(context.CLIARGS.get("list"))
        if not listing:
            self._give_defaults(REACH)
            if "module_name" not in context.CLIARGS:  # `ansible HOST -m MODULE` is a single task
                sources = context.CLIARGS.get("inventory") or [path]
                for line in partial_settings(loader, sources, REACH):
                    self.display.warning(line)
                if misplaced := [*misplaced_settings(loader, sources, context.CLIARGS.get("args") or [])]:
                    raise AnsibleParserError("; ".join(misplaced))
                _speed_up(inventory.get_host("localhost"))
                copy_yaml_fast({type(value) for value in self._defaults().values()})
        finder = inventory_loader.get(FINDER)
        if finder is None:
            raise AnsibleParserError(f"{FINDER} is missing; expected it beside this collection; install amazon.aws")
        finder.templar = settings
        finder._redirected_names = [self.NAME]  # the names that it takes for `plugin`
        before = set(inventory.hosts)
        try:
            finder.parse(inventory, loader, path, cache=cache)
        except Exception as error:
            # Not AnsibleError alone: a page of a proxy in the place of an answer ends in botocore's parser.
            # With a host in the inventory EC2 has answered: what failed then is ours, and no VM may be left out
            if listing or set(inventory.hosts) != before:
                raise
            self.display.warning(f"No VMs are in the inventory, since EC2 was not to be asked: {error}")

    def _settings(self, path: str) -> dict[str, Any]:
        """All variables that hold for every host, as a playbook of this run sees them."""
        everyone = self.inventory.groups["all"]
        sources = context.CLIARGS.get("inventory") or [path]
        found = self._defaults()
        beside = vars_plugins.get_vars_from_inventory_sources(self.loader, sources, [everyone], "task")
        for more in (everyone.get_vars(), beside, self._vars):
            found = combine_vars(found, more)
        return found

    def _defaults(self) -> dict[str, Any]:
        """The defaults of the settings, some of which are templates."""
        found: dict[str, Any] = self.loader.load_from_file(str(DEFAULTS), trusted_as_template=True)
        return found

    def _give_defaults(self, names: Iterable[str]) -> None:
        """Give all hosts the defaults of these settings, beneath whatever the user sets anywhere."""
        defaults, given = self._defaults(), self.inventory.groups["all"].vars
        for name in names:
            if name not in given:
                self.inventory.set_variable("all", name, defaults[name])


def _value(settings: Templar, name: str) -> str:
    try:
        return str(settings.template(settings.available_variables[name]))
    except AnsibleError as error:
        raise AnsibleParserError(f"{name} has no value ({error}); expected str; correct it") from None


def _speed_up(control_node: Any) -> None:
    if control_node.implicit:
        control_node.set_variable("ansible_connection", CONNECTION)
        action_loader.add_directory(str(ACTIONS))
    preload()
    wake_on_results()
