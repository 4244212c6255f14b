# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Puts directories on a VM's data volume. Each is a bind mount of a directory of the volume."""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..common.mounts import FSTAB, MOUNTS, mount_entry
from .blank_disks import content, require_blank
from .file_system_growth import GrowthError, disk_of
from .processes import open_files

LABEL = "lambdafs"
OPTIONS = "defaults,noatime,nofail"
_LSBLK = ("lsblk", "--json", "--tree", "--output", "PATH,TYPE,FSTYPE,LABEL,PTTYPE,SERIAL")


@dataclass(frozen=True)
class Host:
    """What is read of a host. `run` returns the standard output of a command, and fails with it."""

    run: Callable[[Sequence[str]], str]
    root: Path = Path("/mnt/lambdafs")
    mounts: Path = MOUNTS
    fstab: Path = FSTAB
    proc: Path = Path("/proc")

    def is_in_use(self, directory: Path, unit: str) -> bool:
        """Whether the unit runs, or any process has a file in the directory open."""
        if unit and self.run(["systemctl", "show", "--value", "--property=MainPID", unit]).strip() not in ("", "0"):
            return True
        for process in self.proc.glob("[0-9]*"):
            with suppress(FileNotFoundError, ProcessLookupError):  # ended meanwhile
                if any(directory in Path(name).parents for name in open_files(process)):
                    return True
        return False


def find_device(host: Host, volume: Mapping[str, str]) -> str:
    """The disk of the EBS volume with this `id` and `device`; empty if the VM has none and never had one.

    Raises:
        ValueError: the volume is missing, or has other content.
    """
    listed = json.loads(host.run(_LSBLK))["blockdevices"]
    disks = [one for one in listed if one["type"] == "disk" and Path(one["path"]).is_block_device()]
    if not disks:  # a container
        return ""
    if not volume["id"]:
        if mount_entry(host.fstab, host.root):
            raise ValueError(
                f"{host.fstab} mounts a data volume at {host.root}, but EC2 lists none: attach it again as "
                f"{volume['device']}, or a blank one to start without its data"
            )
        return ""
    try:
        disk = disk_of(volume, disks)
    except GrowthError as error:
        raise ValueError(str(error)) from error
    if disk.get("label") != LABEL:
        if content(disk):
            raise ValueError(
                f"{disk['path']}, the data volume {volume['id']}, contains {content(disk)}, expected a blank disk: "
                "attach it under another device name, and a blank volume in its place"
            )
        require_blank(disk["path"], host.run)
    return str(disk["path"])


def plan_mounts(host: Host, directories: Mapping[str, str]) -> tuple[list[dict[str, Any]], list[str]]:
    """The bind mounts that are missing, and a warning for each directory that is in use and so cannot move.

    Args:
        host: the VM.
        directories: the unit that uses each directory, or an empty string.
    """
    units = {Path(name).resolve(): unit for name, unit in directories.items()}
    mounts, warnings = [], []
    for path, unit in units.items():
        is_listed = bool(mount_entry(host.fstab, path))
        source = host.root / path.relative_to("/")
        if any(parent in units for parent in path.parents) or (is_listed and mount_entry(host.mounts, path)):
            continue
        if mount_entry(host.mounts, path) or (is_listed and mount_entry(host.fstab, path)[0] != str(source)):
            warnings.append(f"{path} is a mount of its own, so it stays off the data volume")
        elif host.is_in_use(path, unit):
            warnings.append(
                f"{path} is in use on the root volume, expected it on the data volume. To move it, do this for one VM "
                f"at a time: stop {unit or 'the programs that use it'} on the VM, and run site.yml"
            )
        else:
            # The unit cannot start without the mount, and the host boots without the volume
            order = [f"x-systemd.required-by={unit}", f"x-systemd.before={unit}"] if unit else []
            options = ["bind", "nofail", f"x-systemd.requires-mounts-for={host.root}", *order]
            mounts.append({"path": str(path), "src": str(source), "opts": ",".join(options), "moves": not is_listed})
    return mounts, warnings


def prepare(host: Host, mount: Mapping[str, Any], is_equal: Callable[[Path, Path], bool]) -> None:
    """Create both ends of a mount, and copy what the mount would hide to the volume.

    Raises:
        ValueError: the volume already has other data for the directory.
    """
    path, source = Path(mount["path"]), Path(mount["src"])
    for directory in (path, source.parent):
        if not directory.exists():
            host.run(["install", "--directory", str(directory)])  # whatever the umask, services can traverse it
    if not source.exists():
        partial = source.with_name(f".{source.name}.partial")
        shutil.rmtree(partial, ignore_errors=True)
        # What lies below a mount of an earlier run is outdated
        host.run(["cp", "--archive", str(path), str(partial)] if mount["moves"] else ["install", "-d", str(partial)])
        host.run(["sync", "--file-system", str(partial)])
        partial.rename(source)
    elif mount["moves"] and any(path.iterdir()) and not is_equal(path, source):
        raise ValueError(f"{path} and {source} have different data, expected one of them: move the outdated one away")
