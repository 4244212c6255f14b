# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: _operations
short_description: Internal filters for operations on a whole deployment
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

import json
import os
import re
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_text import failure_text
from ansible_collections.lambdafs.cluster.plugins.module_utils._upgrade_plan import upgrade_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment._operation_tags import HIDDEN
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._connections import firewall_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._plan import teardown_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.control_node import missing_requirements
from ansible_collections.lambdafs.cluster.plugins.module_utils.software._tags import software_tags
from ansible_collections.lambdafs.cluster.plugins.module_utils.state._records import in_file
from ansible_collections.lambdafs.cluster.plugins.module_utils.state._renewal_plan import renewal_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.status._answers import status_answers, status_schema
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished._findings import Evidence
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished._plan import plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished._table import Run
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._members import excluded_hosts, scaled_hosts
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._ssh_options import ssh_file_options
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.next_commands import playbook_command, public_settings


def _decrypted(vault: str, passphrase: str) -> Any:
    """The JSON in an Ansible vault; None, unlike the filter unvault, if the passphrase is missing or wrong."""
    try:
        return json.loads(VaultLib([("default", VaultSecret(str(passphrase).encode()))]).decrypt(vault))
    except AnsibleError:
        return None


def _playbook_command(name: str, variables: Mapping[str, str]) -> str:
    """The shell command for a playbook, with this run's inventory and extra variables but no secret or confirmation."""
    return playbook_command(context.CLIARGS, os.environ, constants.DEFAULT_HOST_LIST, name, variables)


def _scope_hosts(limit: str, has_hosts: bool) -> str:
    """The hosts on which the scope of a run is checked.

    Raises:
        AnsibleError: the limit matches no host, so no task could report it.
    """
    if not has_hosts and limit and not re.search(r"(^|[,:]) *localhost|^@", limit):
        raise AnsibleError(
            "--limit matches no host of the empty inventory, expected it to include localhost: remove it"
        )
    return "localhost:all"


def _ssh_file_options(known_hosts: str, private_file: str | None, public_file: str, public_key: str | None) -> str:
    """The ssh options for the host keys and the operator's key. ssh needs `public_key` in a temporary file."""
    scratch = Path(constants.DEFAULT_LOCAL_TMP)
    return ssh_file_options(known_hosts, private_file or "", public_file, public_key or "", scratch)


def _unfinished_plan(
    scope: Mapping[str, Any], deployment: Mapping[str, Any], settings: Mapping[str, Any], checkpoint: str
) -> dict[str, Any]:
    """What a run does about unfinished operations.

    Args:
        scope: the result of validate_scope for the playbook.
        deployment: the fields of Evidence.
        settings: the run's sizing, and the archives and `confirm_resize` if they are set.
        checkpoint: `first` before a run starts VMs and prepares SSH, `second` afterwards, and `only` in other runs.
    """
    confirms_resize = settings.get("confirm_resize") == deployment["cluster_name"]
    run = Run(scope["playbook"], frozenset(scope["tags"]), scope["is_complete"], confirms_resize)
    directories = {name: Path(deployment[name]).expanduser() for name in ("state_dir", "experiment_dir")}
    command = partial(playbook_command, context.CLIARGS, os.environ, constants.DEFAULT_HOST_LIST)
    return plan(run, Evidence(**{**deployment, **directories}), settings, command, checkpoint)


class FilterModule:
    """Registers the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "_decrypted": _decrypted,
            "_excluded_hosts": excluded_hosts,
            "_failure_text": failure_text,
            "_firewall_problems": firewall_problems,
            "_missing_requirements": missing_requirements,
            "_own_teardown_plan": teardown_plan,
            "_playbook_command": _playbook_command,
            "_public_settings": partial(public_settings, placeholder=HIDDEN),
            "_recorded_software": lambda file: software_tags(in_file(file).tags),
            "_recorded_tags": lambda file: in_file(file).tags,
            "_renewal_plan": renewal_plan,
            "_scaled_hosts": scaled_hosts,
            "_scope_hosts": _scope_hosts,
            "_ssh_file_options": _ssh_file_options,
            "_status_answers": status_answers,
            "_status_schema": status_schema,
            "_unfinished_plan": _unfinished_plan,
            "_upgrade_plan": upgrade_plan,
        }
