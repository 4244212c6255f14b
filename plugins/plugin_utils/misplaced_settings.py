# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Detects variables files whose settings the collection would ignore, or apply to only some hosts."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible import context
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.parsing.vault import is_encrypted_file

from ..module_utils.common.environment import kubernetes_problems
from ..module_utils.own_hosts.settings import NO_CLOUD
from ..module_utils.settings.paths import local_path
from ..module_utils.settings.upstream import SETTINGS as UPSTREAM_SETTINGS
from .own_inventories import root_inventory_problem
from .variable_files import SUFFIXES, VariablesFile, preferred_entry, variables_files, variables_in

COLLECTION = Path(__file__).resolve().parents[2]
INVENTORY = COLLECTION / "inventory" / "lambdafs.aws_ec2.yml"
_ENDING_THE_BILL = ("status", "stop", "teardown")
_PLAYBOOK_DIR = re.compile(r"{[{%].*\bplaybook_dir\b", re.DOTALL)
_OUTPUT_DIRECTORIES = ("backup_location", "deployment_metrics_dir")
"""A run creates these if they are missing, so a path that starts at the wrong directory would go unnoticed."""
SETTINGS_PREFIX = "lambdafs_"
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
    is_own = templar.template(variables.get("lambdafs_cloud")) == NO_CLOUD
    if is_own:  # the settings beside site.yml are those of AWS
        playbooks = []
    problems = [
        *stray_arguments(variables),
        *hidden_settings(loader, inventories),
        *misplaced_settings(loader, inventories, playbooks),
        *settings_beside_the_playbooks(loader),
        *paths_from_the_playbooks(variables),
    ]
    is_in_checkout = any(Path(source).resolve().is_relative_to(COLLECTION) for source in inventories)
    if is_in_checkout and (is_own or variables.get("__lambdafs_scope", {}).get("playbook") not in _ENDING_THE_BILL):
        problems += filter(None, [root_inventory_problem(COLLECTION, inventories)])
    overrides = kubernetes_problems(os.environ)
    if overrides and boolean(templar.template(variables.get("lambdafs_eks", True)), strict=False):
        problems += overrides
    return problems, [
        *partial_settings(loader, inventories, CONNECTION_SETTINGS),
        *_skipped_files(loader, inventories, playbooks),
        *_overridden_settings(loader, inventories),
    ]


def stray_arguments(variables: Mapping[str, Any]) -> Iterator[str]:
    """A message if `-e` has text outside an assignment, which Ansible stores in the variable `_raw_params`."""
    if stray := variables.get("_raw_params"):
        yield f"-e has {stray!r} outside of a value, expected name=value: remove the spaces, or quote the value"


def settings_beside_the_playbooks(loader: Any) -> Iterator[str]:
    """A message for each variables file in ``playbooks/``, which Ansible reads only for the plays of that directory."""
    for file in _files(loader, [COLLECTION / "playbooks"]):
        yield (
            f"{file.path} would apply to only some plays, expected settings next to the inventory: move them into "
            "group_vars/all/settings.yml, or into the inventory of your own machines"
        )


def paths_from_the_playbooks(variables: Mapping[str, Any]) -> Iterator[str]:
    """A message for each setting whose path starts at the playbooks, which are in more than one directory."""
    prefixes = ("ansible_", *_setting_prefixes())
    for name, value in variables.items():
        if name.startswith(prefixes) and isinstance(value, str) and _PLAYBOOK_DIR.search(value):
            yield f"{name} uses playbook_dir, which differs between plays; expected an absolute path: set one"
    for name in _OUTPUT_DIRECTORIES:
        given = str(variables.get(name) or "")
        beside = COLLECTION / "playbooks" / given
        if given and beside.exists() and not Path(local_path(given)).exists():
            yield (
                f"{name} is {given}, which exists only in playbooks/; expected a path from the working directory: "
                f"set it to {beside}"
            )


def partial_settings(loader: Any, inventories: Iterable[str], by_host: Collection[str]) -> Iterator[str]:
    """A message for each file next to an inventory whose settings apply to only some hosts.

    Args:
        loader: Ansible's loader, which has already cached most of the files.
        inventories: the inventory sources, as passed with `-i`.
        by_host: settings that may differ between hosts; all others are meant for the whole deployment.
    """
    for file in _files(loader, _directories(inventories)):
        if file.is_read and file.entity != "all":
            names = variables_in(loader, file.path) or {}
            if ours := [name for name in names if str(name).startswith(SETTINGS_PREFIX) and name not in by_host]:
                yield (
                    f"{file.path} sets {ours[0]} for {file.entity} only, expected one value for the whole deployment: "
                    "move it to the settings of the group all"
                )


def files_of_some_hosts(loader: Any, inventories: Iterable[str]) -> Iterator[tuple[VariablesFile, list[str]]]:
    """Each file next to an inventory that applies to only some VMs, with the names of its settings."""
    for file in _files(loader, _directories(inventories)):
        if file.is_read and file.entity not in {"all", "localhost"}:
            yield file, _settings_in(loader, file.path)


def encrypted_names(loader: Any, inventories: Iterable[str]) -> set[str]:
    """The variables in the files of this run that Ansible Vault has encrypted."""
    paths = filter(_is_encrypted, _read_paths(loader, _directories(inventories)))
    return {name for path in paths for name in variables_in(loader, path) or {}}


def hidden_settings(loader: Any, inventories: Iterable[str]) -> Iterator[str]:
    """A message for each file that Ansible skips for another of the same group or host, as ``all.yml`` for ``all/``.

    Args:
        loader: Ansible's loader, which has already cached most of the files.
        inventories: the inventory sources, as passed with `-i`.
    """
    for file in _unread(loader, inventories):
        preferred = preferred_entry(file.entry.parent, file.entity)
        if file.path.suffix not in SUFFIXES or preferred in (None, file.entry):
            continue
        names = variables_in(loader, file.path)
        if file.path.resolve() == COLLECTION / "inventory" / "group_vars" / "aws_ec2.yml":
            advice = f"move your settings into {COLLECTION / 'group_vars' / 'all'}/, and remove {preferred}"
        elif names is None or _settings_in(loader, file.path) or names.keys() & UPSTREAM_SETTINGS:
            advice = _move_advice(file, file.entry.parents[1])
        else:
            continue
        yield f"{file.path} is ignored because {preferred} exists, expected Ansible to read its settings: {advice}"


def misplaced_settings(loader: Any, inventories: Iterable[str], playbooks: Iterable[str]) -> Iterator[str]:
    """A message for each file with settings in a directory that Ansible does not read.

    Ansible reads ``group_vars`` and ``host_vars`` next to an inventory, and next to the playbook that contains the
    play. For our plays that is a directory of the collection, not the one with ``site.yml`` or the user's playbook.

    Args:
        loader: Ansible's loader, which has already cached most of the files.
        inventories: the inventory sources, as passed with `-i`.
        playbooks: the playbooks on the command line.
    """
    for file, advice in _misplaced(loader, inventories, playbooks):
        if ours := _settings_in(loader, file):
            yield f"{file} sets {ours[0]} where Ansible does not read it, expected it next to the inventory: {advice}"


def _skipped_files(loader: Any, inventories: Collection[str], playbooks: Iterable[str]) -> Iterator[str]:
    """A message for each ignored file that may be a backup, or may have no settings."""
    for file in _unread(loader, inventories):
        if file.path.suffix not in SUFFIXES and (_settings_in(loader, file.path) or _is_encrypted(file.path)):
            yield (
                f"{file.path.resolve()} is ignored because of its extension, expected .yml: rename it if its settings "
                "should apply, or else move it to another directory"
            )
    for path, advice in _misplaced(loader, inventories, playbooks):
        if variables_in(loader, path) is None:
            yield f"{path} is encrypted or invalid, and Ansible does not read it there; if it has settings, {advice}"


def _overridden_settings(loader: Any, inventories: Iterable[str]) -> Iterator[str]:
    """A message for each setting that is in two files of the checkout's ``group_vars``."""
    read = (file.path.resolve() for file in _files(loader, _directories(inventories)) if file.is_read)
    earlier: dict[str, Path] = {}
    for path in dict.fromkeys(path for path in read if path.is_relative_to(COLLECTION / "group_vars")):
        for name in variables_in(loader, path) or {}:
            if name in earlier:
                yield f"{path} overrides {name} of {earlier[name]}, expected it in one file: remove one of the two"
            earlier[name] = path


def _misplaced(loader: Any, inventories: Iterable[str], playbooks: Iterable[str]) -> Iterator[tuple[Path, str]]:
    """Each file next to a playbook that the run does not read, with the advice for it."""
    read = _directories(inventories)
    if not all(directory.is_relative_to(COLLECTION) for directory in read):
        return  # a user's inventory has its settings next to it; other files may belong to another deployment
    known = _read_paths(loader, read)
    # A playbook given by name runs from the current directory. A user's playbook may have plays that read its own
    beside = {(path.parent if path.is_file() else Path()).resolve() for path in map(Path, playbooks) if _is_ours(path)}
    for file in _files(loader, sorted(beside - {*read, COLLECTION / "playbooks"})):
        if file.path.suffix not in SUFFIXES or file.path.resolve() in known:
            continue
        known.add(file.path.resolve())
        if not file.path.is_relative_to(COLLECTION):
            yield file.path, f"pass it with -e @{file.path}"
        elif not read:
            yield file.path, f"pass -i {INVENTORY}"
        elif file.entity in {"all", "aws_ec2"} and _links_own_settings(min(read)):
            yield file.path, f"move it into {COLLECTION / 'group_vars' / 'all'}/"
        else:
            yield file.path, _move_advice(file, min(read))


def _links_own_settings(inventory: Path) -> bool:
    """Whether an inventory directory includes the checkout's ``group_vars/all/``, which an installation lacks."""
    return any(path.resolve() == COLLECTION / "group_vars" / "all" for path in inventory.glob("group_vars/all/*"))


def _move_advice(file: VariablesFile, directory: Path) -> str:
    """How to get a file read in a directory, without hiding or overwriting another."""
    kind = directory / file.entry.parent.name
    target = preferred_entry(kind, file.entity)
    if target is None:
        return f"move it to {kind / file.path.relative_to(file.entry.parent)}"
    if target.is_dir() and not (target / file.path.name).exists():
        return f"move it into {target}/"
    return f"merge it into {target / file.path.name if target.is_dir() else target}"


def _is_ours(playbook: Path) -> bool:
    return not playbook.is_file() or playbook.resolve().is_relative_to(COLLECTION)


def _directories(inventories: Iterable[str]) -> list[Path]:
    """The inventory directories from which Ansible reads variables."""
    return sorted(
        {(path if path.is_dir() else path.parent).resolve() for path in map(Path, inventories) if path.exists()}
    )


def _files(loader: Any, directories: Iterable[Path]) -> list[VariablesFile]:
    return [file for directory in directories for file in variables_files(loader, directory)]


def _read_paths(loader: Any, directories: Iterable[Path]) -> set[Path]:
    """The files that Ansible reads in these directories, and those passed with `-e @`."""
    passed = [Path(text[1:]).expanduser() for text in context.CLIARGS.get("extra_vars") or () if text.startswith("@")]
    return {path.resolve() for path in (*passed, *(file.path for file in _files(loader, directories) if file.is_read))}


def _unread(loader: Any, inventories: Iterable[str]) -> list[VariablesFile]:
    """The files that Ansible skips in the directories that it reads."""
    directories = _directories(inventories)
    known = _read_paths(loader, directories)
    return [file for file in _files(loader, directories) if file.path.resolve() not in known]


def _settings_in(loader: Any, path: Path) -> list[str]:
    prefixes = _setting_prefixes()
    return [name for name in variables_in(loader, path) or {} if str(name).startswith(prefixes)]


def _setting_prefixes() -> tuple[str, ...]:
    return (SETTINGS_PREFIX, *(f"{role.parent.name}_" for role in COLLECTION.glob("roles/*/defaults")))


def _is_encrypted(path: Path) -> bool:
    try:
        with path.open("rb") as file:
            return bool(is_encrypted_file(file))
    except OSError:
        return False
