# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds what breaks Ansible itself on a VM: a full file system, and a shell that prints at login."""

from __future__ import annotations

import re

_MARK = "lambdafs-file-systems"
COMMAND = f"echo {_MARK}; LC_ALL=C df --local --block-size=1M --output=fstype,avail,pcent,ipcent,target"
"""Needs no temporary file, unlike a module."""
_ROW = re.compile(r"^(\S+) +(-?\d+) +(\d+)% +(?:(\d+)%|-) +(/.*?)\r?$", re.MULTILINE)
_VOLUME_TYPES = ("ext2", "ext3", "ext4", "xfs", "btrfs", "overlay")
_WARNING_PERCENT = 90
_FULL_MIB = 16


def findings(host: str, output: str) -> tuple[list[str], list[str]]:
    """Return the errors and the warnings for the output of COMMAND."""
    greeting, mark, table = output.partition(_MARK)
    errors: list[str] = []
    warnings = []
    if mark and greeting:
        warnings.append(
            f"The shell on {host} prints {greeting[:80]!r}, which can corrupt file transfers; expected no output "
            "without a terminal: remove it from ~/.bashrc"
        )
    for kind, free, blocks, inodes, path in _ROW.findall(table):
        used, unit = max((int(blocks), "space"), (int(inodes or 0), "inodes"))
        if used >= _WARNING_PERCENT and (kind in _VOLUME_TYPES or path == "/tmp"):  # noqa: S108 # a mount point
            is_full = int(free) < _FULL_MIB or inodes == "100"
            setting = f"lambdafs_TIER_{'root' if path == '/' else 'data'}_volume_gib"
            (errors if is_full else warnings).append(
                f"The file system {path} on {host} is {'full' if is_full else 'almost full'} ({used}% of its {unit} in "
                f"use, {free} MiB free), expected room to write: remove files of your own"
                + (f", or raise {setting} and run site.yml" if kind in _VOLUME_TYPES else "")
            )
    return errors, warnings
