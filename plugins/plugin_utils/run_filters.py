# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Private filters that need Ansible, the command line or the control node's files."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultLib, VaultSecret

from ..module_utils.software.tags import software_tags
from ..module_utils.state.databases import recorded_databases
from ..module_utils.state.operation_tags import HIDDEN
from ..module_utils.state.records import recorded_tags
from ..module_utils.unfinished.databases import database_problem
from ..module_utils.unfinished.findings import Evidence
from ..module_utils.unfinished.plan import plan
from ..module_utils.unfinished.table import Run
from ..module_utils.vms.ssh_options import ssh_file_options
from .next_commands import playbook_command, public_settings


def host_variables(
    hosts: Sequence[str], hostvars: Mapping[str, Mapping[str, Any]], names: Mapping[str, str]
) -> dict[str, dict[str, Any]]:
    """Return the selected variables by host, in the order of `hosts`. `VARIABLE.KEY` selects a part of one."""

    def value(variables: Mapping[str, Any], name: str) -> Any:
        variable, _dot, key = name.partition(".")
        return variables.get(variable, {}).get(key) if key else variables.get(variable)

    variables = {host: hostvars[host] for host in hosts}
    return {host: {key: value(found, name) for key, name in names.items()} for host, found in variables.items()}


def decrypted(vault: str, passphrase: str) -> Any:
    """The JSON in an Ansible vault; None, unlike the filter unvault, if the passphrase is missing or wrong."""
    try:
        return json.loads(VaultLib([("default", VaultSecret(str(passphrase).encode()))]).decrypt(vault))
    except AnsibleError:
        return None


def command_of_this_run(name: str, variables: Mapping[str, str]) -> str:
    """The shell command for a playbook, with this run's inventory and extra variables but no secret or confirmation."""
    return playbook_command(context.CLIARGS, os.environ, constants.DEFAULT_HOST_LIST, name, variables)


def scope_hosts(limit: str, has_hosts: bool) -> str:
    """The hosts on which the scope of a run is checked.

    Raises:
        AnsibleError: the limit matches no host, so no task could report it.
    """
    if not has_hosts and limit and not re.search(r"(^|[,:]) *localhost|^@", limit):
        raise AnsibleError(
            "--limit matches no host of the empty inventory, expected it to include localhost: remove it"
        )
    return "localhost:all"


def ssh_options(known_hosts: str, private_file: str | None, public_file: str, public_key: str | None) -> str:
    """The ssh options for the host keys and the operator's key. ssh needs `public_key` in a temporary file."""
    scratch = Path(constants.DEFAULT_LOCAL_TMP)
    return ssh_file_options(known_hosts, private_file or "", public_file, public_key or "", scratch)


def unfinished_plan(
    scope: Mapping[str, Any],
    deployment: Mapping[str, Any],
    settings: Mapping[str, Any],
    checkpoint: str,
    may_restart: bool,
    databases: Mapping[str, str],
    given: Sequence[str],
) -> dict[str, Any]:
    """What a run does about unfinished operations, and whether it may use its databases.

    Args:
        scope: the result of _validate_scope for the playbook.
        deployment: the fields of Evidence.
        settings: the run's sizing, and the archives, `confirm_resize` and `experiment_file` if they are set.
        checkpoint: `first` before a run starts VMs and prepares SSH, `second` afterwards, and `only` in other runs.
        may_restart: whether the run's options let it restart NameNodes, and it has not tried that yet.
        databases: the database of each file system in this run.
        given: the file systems whose database the user has set.
    """
    confirms_resize = settings.get("confirm_resize") == deployment["cluster_name"]
    run = Run(scope["playbook"], frozenset(scope["tags"]), scope["is_complete"], confirms_resize, may_restart)
    directories = {name: Path(deployment[name]).expanduser() for name in ("state_dir", "experiment_dir")}
    command = partial(playbook_command, context.CLIARGS, os.environ, constants.DEFAULT_HOST_LIST)
    evidence = Evidence(**{**deployment, **directories})
    planned = plan(run, evidence, settings, command, checkpoint)
    return planned | {
        "refusal": database_problem(run, evidence, databases, given) or planned["refusal"],
        "has_recorded_databases": recorded_databases(evidence.tags) == databases,
    }


def storable_settings(settings: Mapping[str, Any]) -> dict[str, Any]:
    """The settings for the record of an operation, without the values that may be secret."""
    return public_settings(settings, HIDDEN)


def recorded_software(store: Mapping[str, str]) -> dict[str, str]:
    """The records that describe the software of a deployment on the user's own machines."""
    return software_tags(recorded_tags(store))
