# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Edits files that are not ours alone. Hosts that share a home may apply the same edits at the same time."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from ..common.advice import file_advice
from ..common.replacement import create_private_directory, replace_file

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


class Edit(NamedTuple):
    """The new content of a file, or None to delete a file, a link or an empty directory."""

    path: Path
    content: bytes | None = None


def is_directory(path: Path) -> bool:
    """False for a link to one."""
    return path.is_dir() and not path.is_symlink()


def holds_no_file(directory: Path) -> bool:
    """Whether a directory has nothing but other such directories, as after its files were moved away."""
    return all(is_directory(entry) and holds_no_file(entry) for entry in directory.iterdir())


def content_of(path: Path) -> bytes:
    """The bytes of a file; empty if it does not exist."""
    try:
        return path.read_bytes()
    except (FileNotFoundError, NotADirectoryError):
        return b""


def rewritten(path: Path, before: bytes, after: bytes) -> list[Edit]:
    """The edit that gives a file new content. One that becomes empty is deleted, unless it is reached by a link."""
    if before == after:
        return []
    return [Edit(path.resolve(), after)] if after or path.is_symlink() else [Edit(path)]


def apply(edit: Edit) -> None:
    """Replace a file or delete it."""
    path = edit.path
    if edit.content is None:
        with suppress(FileNotFoundError):
            (path.rmdir if is_directory(path) else path.unlink)()
        return
    create_private_directory(path.parent)
    replace_file(path, edit.content)


def apply_and_exit(module: AnsibleModule, edits: Iterable[Edit]) -> None:
    """Apply the edits unless in check mode, and end the module. The content of a deleted file is not shown."""
    differences = []
    try:
        for edit in list(edits):
            differences.append(_difference(edit))
            if not module.check_mode:
                apply(edit)
    except OSError as error:
        module.fail_json(
            msg=f"{error.filename or 'A file'} cannot be changed ({error.strerror}), expected access to it: "
            f"{file_advice(error, 'correct that')}, and run again"
        )
    module.exit_json(changed=bool(differences), paths=[one["before_header"] for one in differences], diff=differences)


def _difference(edit: Edit) -> dict[str, str]:
    before, after = (b"present\n", b"absent\n") if edit.content is None else (content_of(edit.path), edit.content)
    headers = {"before_header": str(edit.path), "after_header": str(edit.path)}
    return {**headers, "before": before.decode(errors="replace"), "after": after.decode(errors="replace")}
