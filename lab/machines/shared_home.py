"""One home for all of a lab's own machines, which root can neither read nor write, as on NFS with `root_squash`."""

from __future__ import annotations

import shutil
from pathlib import Path

from lab import commands
from lab.errors import LabError
from lab.settings import LabFiles


def mount(files: LabFiles, user: str, user_id: int, authorized_key: str) -> None:
    """Create and mount the home.

    Args:
        user_id: also the ID of the user's group.

    Raises:
        LabError: bindfs is missing or failed.
    """
    if not shutil.which("bindfs"):
        raise LabError("bindfs was not found in PATH; run `make system-test`")
    stored, home = files.state_dir / "home", parent(files) / user
    home.mkdir(parents=True)
    stored.mkdir(mode=0o700)
    (stored / ".ssh").mkdir(mode=0o700)
    (stored / ".ssh/authorized_keys").touch(mode=0o600)
    (stored / ".ssh/authorized_keys").write_text(authorized_key, encoding="ascii")
    # FUSE admits only processes with the real IDs of the one that mounted it
    commands.output(
        *("setpriv", f"--ruid={user_id}", f"--rgid={user_id}", "--clear-groups"),
        *("bindfs", "--no-allow-other", f"--force-user={user_id}", f"--force-group={user_id}", "--chown-ignore"),
        *(str(stored), str(home)),
    )


def unmount(files: LabFiles) -> None:
    """Unmount the home if there is one, which ends its bindfs."""
    if not parent(files).exists():
        return
    for home in parent(files).resolve().iterdir():
        if f" {home} " in Path("/proc/self/mounts").read_text(encoding="utf-8").replace("\\040", " "):
            commands.output("umount", "--no-canonicalize", "--lazy", str(home))


def parent(files: LabFiles) -> Path:
    """The directory that machines mount, since not even podman may inspect the home itself."""
    return files.state_dir / "users"
