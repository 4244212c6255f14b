# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rejects a job of AWX that would lose the only copy of the deployment's state."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from ..common.mounts import mount_rows

# The job's private directory is a mount too, and AWX deletes it
_PRIVATE = Path("/runner")
_TEMPORARY = frozenset({"overlay", "fuse-overlayfs", "fuse.fuse-overlayfs", "ramfs", "tmpfs"})


def job_state_problems(directory: Path, mounts: str) -> Iterator[str]:
    """A message unless the state directory is on a volume of the job's container.

    Args:
        directory: the state directory, with its links resolved.
        mounts: the content of /proc/self/mounts.
    """
    kinds = {Path(row[1]): row[2] for row in mount_rows(mounts)}
    mount = next((one for one in (directory, *directory.parents) if one in kinds), Path("/"))
    if mount == Path("/") or mount.is_relative_to(_PRIVATE) or kinds[mount] in _TEMPORARY:
        yield (
            f"This is a job of AWX, and {directory} ends with its container; expected a persistent state directory, "
            "because it is the only copy of the deployment's identity and secrets: mount a volume in the job's "
            "container, and set lambdafs_state_dir to a directory on it"
        )
