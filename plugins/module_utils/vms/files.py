# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes files and directories on a VM, with their owner and mode."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common.replacement import replace_file

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


def ensure(module: AnsibleModule, wanted: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Bring a file or directory to its desired state, unless in check mode.

    Args:
        module: for check mode and its temporary directory.
        wanted: path, state (file or directory), content, secret, force, owner, group and mode, as the module
            `_vm_files` takes them.

    Returns:
        The diffs; empty if nothing changed.

    Raises:
        ValueError: the path exists with a different type.
    """
    path, text = Path(wanted["path"]), wanted["content"]
    is_directory = wanted["state"] == "directory"
    if path.exists() and path.is_dir() is not is_directory:
        found = "not a directory" if is_directory else "a directory"
        raise ValueError(f"{path} is {found}, expected a {wanted['state']}: move it away")
    if path.exists() and not wanted.get("force", True):
        return []
    headers = {"before_header": str(path), "after_header": str(path)}
    differences: list[dict[str, Any]] = []
    if is_directory and not path.exists():
        differences = [{**headers, "before": {"state": "absent"}, "after": {"state": "directory"}}]
        if not module.check_mode:
            _create_parents(path)
            path.mkdir()
    elif not is_directory and _text_of(path) != text:
        shown = ("", "(hidden)\n") if wanted.get("secret") else (_text_of(path) or "", text)
        differences = [{**headers, "before": shown[0], "after": shown[1]}]
        if not module.check_mode:
            _create_parents(path)
            replace_file(path, text.encode())
    owner, group = wanted["owner"] or str(os.geteuid()), wanted["group"] or str(os.getegid())
    attributes: dict[str, Any] = {}
    target = path.resolve() if is_directory else path  # a directory may be a link to another disk
    differs = set_attributes(module, target, owner, group, wanted["mode"], False, attributes)
    if attributes or (differs and not differences):
        differences.append({**headers, **attributes})
    return differences


def _create_parents(path: Path) -> None:
    """Create the missing parents so that services can traverse them, whatever the umask."""
    for parent in reversed(path.parents):
        if not parent.exists():
            parent.mkdir(exist_ok=True)
            parent.chmod(0o755)


def _text_of(path: Path) -> str | None:
    """The exact content of a file; None if it is missing or is a link, which is never written through."""
    if not path.is_file() or path.is_symlink():
        return None
    return path.read_bytes().decode("utf-8", "replace")


def create_directory(module: AnsibleModule, path: Path, owner: str, group: str, mode: str) -> bool:
    """Create or update a directory unless in check mode; returns whether anything changed."""
    wanted = {"path": path, "state": "directory", "content": "", "owner": owner, "group": group, "mode": mode}
    return bool(ensure(module, wanted))


def set_attributes(
    module: AnsibleModule,
    path: Path,
    owner: str,
    group: str,
    mode: str,
    changed: bool,
    difference: dict[str, Any] | None = None,
) -> bool:
    """Set owner and mode (octal digits) unless in check mode; returns whether they changed, or `changed`.

    Args:
        module: for check mode.
        path: the file or directory.
        owner: name of a user.
        group: name of a group.
        mode: the permissions.
        changed: whether an earlier step changed anything.
        difference: receives the diff.
    """
    wanted = {
        "path": str(path),
        "owner": owner,
        "group": group,
        "mode": mode,
        "attributes": None,
        "secontext": [None],
    }
    arguments = module.load_file_common_arguments(wanted)
    return bool(module.set_fs_attributes_if_different(arguments, changed, difference))
