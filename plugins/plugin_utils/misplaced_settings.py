# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Detects variables files whose settings the collection would ignore, or apply to only some hosts."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible import context
from ansible.errors import AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible_collections.lambdafs.cluster.plugins.module_utils._environment import kubernetes_problems

COLLECTION = Path(__file__).resolve().parents[2]
INVENTORY = COLLECTION / "inventory" / "lambdafs.aws_ec2.yml"
SETTINGS_PREFIX = "lambdafs_"
# The file extensions that Ansible reads
SUFFIXES = {"", ".yml", ".yaml", ".json"}
CONNECTION_SETTINGS = (
    "lambdafs_bastion",
    "lambdafs_cluster_name",
    "lambdafs_connection",
    "lambdafs_host_keys",
    "lambdafs_ssh_private_key_file",
    "lambdafs_ssh_public_key",
    "lambdafs_ssh_public_key_file",
    "lambdafs_ssh_user",
    "lambdafs_state_dir",
)
"""The settings that define how to connect to a VM."""


def check_sources(loader: Any, variables: Mapping[str, Any], templar: Any) -> tuple[list[str], list[str]]:
    """The problems and warnings about where this run's settings are defined, from the variables of a task."""
    inventories, playbooks = variables.get("ansible_inventory_sources", []), context.CLIARGS.get("args", [])
    problems = [*stray_arguments(variables), *misplaced_settings(loader, inventories, playbooks)]
    overrides = kubernetes_problems(os.environ)
    if overrides and boolean(templar.template(variables.get("lambdafs_eks", True)), strict=False):
        problems += overrides
    return problems, [*partial_settings(loader, inventories, CONNECTION_SETTINGS)]


def stray_arguments(variables: Mapping[str, Any]) -> Iterator[str]:
    """A message if `-e` has text outside an assignment, which Ansible stores in the variable `_raw_params`."""
    if stray := variables.get("_raw_params"):
        yield f"-e has {stray!r} outside of a value, expected name=value: remove the spaces, or quote the value"


def partial_settings(loader: Any, inventories: Iterable[str], by_host: Collection[str]) -> Iterator[str]:
    """A message for each file next to an inventory whose settings apply to only some hosts.

    Args:
        loader: Ansible's loader, which has already cached most of the files.
        inventories: the inventory sources, as passed with `-i`.
        by_host: settings that may differ between hosts; all others are meant for the whole deployment.
    """
    for directory in _directories(inventories):
        for entity, file in _files(directory):
            ours = [name for name in _names(loader, file, (SETTINGS_PREFIX,)) if name not in by_host]
            if entity != "all" and ours:
                yield (
                    f"{file} sets {ours[0]} for {entity} only, expected one value for the whole deployment: move it "
                    "to group_vars/all.yml"
                )


def misplaced_settings(loader: Any, inventories: Iterable[str], playbooks: Iterable[str]) -> Iterator[str]:
    """A message for each file whose settings would be silently ignored.

    Ansible reads ``group_vars`` and ``host_vars`` next to an inventory, and next to the playbook that contains the
    play. For our plays that is a directory of the collection, not the one with ``site.yml`` or the user's playbook.

    Args:
        loader: Ansible's loader, which has already cached most of the files.
        inventories: the inventory sources, as passed with `-i`.
        playbooks: the playbooks on the command line.
    """
    prefixes = (SETTINGS_PREFIX, *(f"{path.parent.name}_" for path in COLLECTION.glob("roles/*/defaults")))
    read = _directories(inventories)
    if not all(directory.is_relative_to(COLLECTION) for directory in read):
        return  # a user's inventory has its settings next to it; other files may belong to another deployment
    known = {file.resolve() for directory in read for _entity, file in _files(directory)}
    # A playbook given by name runs from the current directory. A user's playbook may have plays that read its own
    beside = {(path.parent if path.is_file() else Path()).resolve() for path in map(Path, playbooks) if _is_ours(path)}
    for directory in sorted(beside - {*read, COLLECTION / "playbooks"}):
        for _entity, file in _files(directory):
            if file.resolve() not in known and (ours := _names(loader, file, prefixes)):
                if not directory.is_relative_to(COLLECTION):
                    advice = f"pass it with -e @{file}"
                elif read:
                    advice = f"move it to {min(read) / file.relative_to(directory)}"
                else:
                    advice = f"pass -i {INVENTORY}"
                yield (
                    f"{file} sets {ours[0]} where Ansible does not read it, expected it next to the inventory: {advice}"
                )


def _is_ours(playbook: Path) -> bool:
    return not playbook.is_file() or playbook.resolve().is_relative_to(COLLECTION)


def _directories(inventories: Iterable[str]) -> list[Path]:
    """The inventory directories from which Ansible reads variables."""
    return sorted(
        {(path if path.is_dir() else path.parent).resolve() for path in map(Path, inventories) if path.exists()}
    )


def _files(directory: Path) -> Iterator[tuple[str, Path]]:
    """Each variables file in a directory, with the group or host that it applies to."""
    for kind in ("group_vars", "host_vars"):
        for file in sorted((directory / kind).rglob("*")):
            if file.is_file() and file.suffix in SUFFIXES:
                yield Path(file.relative_to(directory / kind).parts[0]).stem, file


def _names(loader: Any, file: Path, prefixes: tuple[str, ...]) -> list[str]:
    try:
        content = loader.load_from_file(str(file), trusted_as_template=True)  # shares the run's cache
    except AnsibleError:  # such as a vaulted file without its password; Ansible reports that if the file is needed
        return []
    return [name for name in content if str(name).startswith(prefixes)] if isinstance(content, dict) else []
