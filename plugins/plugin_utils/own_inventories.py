# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps the runs and the settings of a checkout's own machines apart from those of its deployment on AWS."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

_INVENTORY_OPTION = re.compile(r"--inv|-[bkvCDJK]*i")


def own_inventories(root: Path) -> list[Path]:
    """Those in a checkout, in the places that the manual names."""
    return sorted({path.parent for path in root.glob("inventory/own*/hosts*")})


def unchosen_inventory_problem(root: Path, aws: str, arguments: Sequence[str], environment: Mapping[str, str]) -> str:
    """The message for a run that would reach AWS only because it names no inventory, or an empty string.

    Args:
        root: the checkout.
        aws: the inventory that queries EC2.
        arguments: the command line.
        environment: its variables.
    """
    own = own_inventories(root)
    if environment.get("ANSIBLE_INVENTORY") or any(map(_INVENTORY_OPTION.match, arguments)):
        return ""
    if not own:
        return root_inventory_problem(root)
    return (
        "This checkout has an inventory of your own machines, and the default inventory is that of AWS; expected the "
        f"command to name one: add -i {os.path.relpath(own[0])} for your machines, or -i {os.path.relpath(aws)} for AWS"
    )


def root_inventory_problem(root: Path, sources: Iterable[str] = ()) -> str:
    """The message for an inventory of own machines in the checkout's root, where it would get the settings for AWS."""
    for path in (root / "hosts.yml", *(Path(source).resolve() for source in sources)):
        if path.parent == root and path.is_file() and b"lambdafs_cloud" in path.read_bytes():
            return (
                f"{path} shares group_vars/all/ with AWS; expected each deployment to have its own settings: move it "
                f"into {root / 'inventory/own'}, move the settings that are meant for it into it, and pass "
                "-i inventory/own"
            )
    return ""
