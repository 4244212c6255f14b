# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes a ZooKeeper server's files and directories, with their owner and mode."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from ..common.replacement import replace_file
from ..vms.files import set_attributes
from .files import WantedFile

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


def write_file(module: AnsibleModule, file: WantedFile, owner: str, group: str) -> bool:
    """Create or update the file unless in check mode; returns whether anything changed.

    A secret file belongs to root, whatever owner and group are given.
    """
    if file.changed and not module.check_mode:
        replace_file(file.path, file.after.encode())
    if file.secret:
        return set_attributes(module, file.path, "root", "root", "0600", file.changed)
    return set_attributes(module, file.path, owner, group, "0640", file.changed)


def take_over(module: AnsibleModule, directory: Path, owner: str, group: str) -> bool:
    """Transfer a directory that another user owns, with its files, to the server's user, unless in check mode.

    The directory itself comes last, so that an interrupted run is finished by the next one.

    Returns:
        Whether another user owned the directory.
    """
    if not directory.is_dir() or directory.owner() == owner:
        return False
    for path in [*sorted(directory.iterdir()), directory]:
        module.set_owner_if_different(str(path), owner, False)
        module.set_group_if_different(str(path), group, False)
    return True
