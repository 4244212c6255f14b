# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps the runs and the settings of a checkout's own machines apart from those of its deployment on AWS."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._record import HOSTS_FILE
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._settings import aws_settings
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.sync import IDENTITY_FILE
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._role_options import ROLES, read_role_options
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._variable_files import variables_files, variables_in

_INVENTORY_OPTION = re.compile(r"--inv|-[bkvCDJK]*i")


def own_inventories(root: Path) -> list[Path]:
    """Those in a checkout, in the places that the manual names."""
    return [
        *sorted({path.parent for path in root.glob("inventory/own*/hosts*")}),
        *filter(None, [_root_inventory(root)]),
    ]


def unchosen_inventory_problem(root: Path, aws: str, arguments: Sequence[str], environment: Mapping[str, str]) -> str:
    """The message for a run that would reach AWS only because it names no inventory, or an empty string.

    Args:
        root: the checkout.
        aws: the inventory that queries EC2.
        arguments: the command line.
        environment: its variables.
    """
    own = own_inventories(root)
    if not own or environment.get("ANSIBLE_INVENTORY") or any(map(_INVENTORY_OPTION.match, arguments)):
        return ""
    return (
        "This checkout has an inventory of your own machines, and the default inventory is that of AWS; expected the "
        f"command to name one: add -i {os.path.relpath(own[0])} for your machines, or -i {os.path.relpath(aws)} for AWS"
    )


def may_default_to_aws(root: Path, state_dir: Path | None, arguments: Sequence[str]) -> bool:
    """Whether such a run destroys nothing, in a checkout that operates both kinds of deployment as 0.6.0 did."""
    if state_dir is None or own_inventories(root) != [_root_inventory(root)]:
        return False
    is_on_aws = (state_dir / IDENTITY_FILE).exists() and not (state_dir / HOSTS_FILE).exists()
    return is_on_aws and not any("confirm_" in argument for argument in arguments)


def shared_settings(
    loader: Any, root: Path, sources: Collection[str], is_own: bool, is_deployed: bool
) -> tuple[list[str], list[str]]:
    """The problems and warnings about settings that `hosts.yml` in the checkout's root shares with AWS.

    Args:
        loader: Ansible's loader.
        root: the checkout.
        sources: the run's inventories.
        is_own: whether the run is for the user's own machines.
        is_deployed: whether its deployment exists, which then already has these settings.
    """
    paths = [Path(source).resolve() for source in sources]
    if is_own:
        inventory = next((path for path in paths if path.parent == root and path.is_file()), None)
    else:
        inventory = _root_inventory(root) if any(path.is_relative_to(root) for path in paths) else None
    shared = dict(_shared_variables(loader, root)) if inventory else {}
    if not (inventory and shared):
        return [], []
    text = inventory.read_text(encoding="utf-8", errors="replace")
    unusable = sorted(aws_settings(read_role_options(ROLES)).intersection(shared))
    repeated = [name for name in shared if re.search(rf"^[^#\n]*\b{re.escape(name)}\s*[:=]", text, re.MULTILINE)]
    name = next(iter(unusable or repeated or shared))
    message = (
        f"{shared[name]} sets {name} both for AWS and for the machines in {inventory.name}; expected each deployment "
        f"to have its own settings: move {inventory.name} into {root / 'inventory/own'}, move the settings "
        "that are meant for it into that file, and pass -i inventory/own"
    )
    is_problem = (unusable or (repeated and not is_deployed)) if is_own else not is_deployed
    return ([message], []) if is_problem else ([], [message])


def _root_inventory(root: Path) -> Path | None:
    """Where the manual of 0.6.0 had the user put it."""
    path = root / "hosts.yml"
    return path if path.is_file() and b"lambdafs_cloud" in path.read_bytes() else None


def _shared_variables(loader: Any, root: Path) -> Iterator[tuple[str, Path]]:
    for file in variables_files(loader, root):
        if file.is_read and file.entity == "all":
            yield from ((str(name), file.path.resolve()) for name in variables_in(loader, file.path) or {})
