# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares a file of a Hadoop client with its desired state."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..vms.files import set_attributes
from .hadoop_config import ConfigError, write_file

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


def differs(module: AnsibleModule, file: Mapping[str, Any]) -> bool:
    """Whether the file is missing, is unreadable, or has a different content, owner or mode.

    Args:
        module: a module in check mode.
        file: what is expected, as the module `_hadoop_config_info` takes it.
    """
    path = Path(file["path"])
    try:
        if file["properties"] is not None:
            return bool(write_file(module, file)["changed"])
        if file["state"] is not None:
            holds = path.is_dir() if file["state"] == "directory" else path.is_file()
        else:
            holds = _holds(path.read_bytes().decode("utf-8", "replace"), file)
    except (ConfigError, OSError):
        return True
    return not holds or set_attributes(module, path, file["owner"], file["group"], file["mode"], False)


def _holds(text: str, file: Mapping[str, Any]) -> bool:
    if file["block"] is not None:
        return f"\n{file['block']}" in f"\n{text}"
    if file["line"] is None:
        return bool(text == file["content"])
    conflicting = [line for line in text.split("\n") if line.startswith(file["prefix"] or file["line"])]
    return conflicting[-1:] == [file["line"]]
