# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Grows the mounted file system on an EBS volume to the size of the volume."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.polling import poll

Device = Mapping[str, Any]
Run = Callable[[list[str]], tuple[int, str, str]]
"""Returns the exit code, the output and the error output of a command."""

_LSBLK = ("lsblk", "--json", "--tree", "--bytes", "--output", "PATH,TYPE,SIZE,SERIAL,MOUNTPOINT")
_GIB = 2**30


class GrowthError(Exception):
    """A file system could not be grown."""


def _output(run: Run, *command: str) -> str:
    code, out, error = run(list(command))
    if code:
        raise GrowthError(f"{' '.join(command)} failed with exit code {code}: {(error or out).strip()}")
    return out


def disks(run: Run) -> list[Device]:
    """The disks of this host. A container has none."""
    listed = json.loads(_output(run, *_LSBLK))["blockdevices"]
    return [one for one in listed if one["type"] in ("disk", "loop") and Path(one["path"]).is_block_device()]


def disk_of(volume: Mapping[str, Any], found: Sequence[Device]) -> Device:
    """NVMe disks have the volume's id as their serial number; Xen calls the device /dev/sda1 /dev/xvda.

    Raises:
        GrowthError: no disk is this volume.
    """
    paths = {volume["device"], re.sub(r"^/dev/(?:sd|xvd)([a-z]+)\d*$", r"/dev/xvd\1", volume["device"])}
    for disk in found:
        if (disk.get("serial") or "").strip() == volume["id"].replace("-", "") or disk["path"] in paths:
            return disk
    names = ", ".join(disk["path"] for disk in found)
    raise GrowthError(f"Found the disks {names}, expected one for {volume['id']}: check that it is attached")


def mounted_part(disk: Device) -> Device | None:
    """The disk if it is mounted, else its root partition, else its only mounted partition.

    Raises:
        GrowthError: the disk has another layout, such as LVM.
    """
    if disk.get("mountpoint"):
        return disk
    parts: list[Device] = disk.get("children") or []
    mounted = [part for part in parts if part.get("mountpoint")]
    chosen = [part for part in mounted if part["mountpoint"] == "/"] or mounted
    if len(chosen) > 1 or any(part["type"] != "part" or part.get("children") for part in parts):
        raise GrowthError(
            f"{disk['path']} has several file systems or logical volumes, expected one: grow them manually, then set "
            "the volume's tag FileSystemGrowth to done"
        )
    return chosen[0] if chosen else None


def grow(volume: Mapping[str, Any], run: Run, timeout: float) -> bool:
    """Wait until the disk has the volume's `size_gib`, and grow its partition and file system; whether they grew.

    Raises:
        GrowthError: the disk is missing or stays smaller, or a command failed.
    """
    size = volume["size_gib"] * _GIB
    disk = poll(lambda: disk_of(volume, disks(run)), lambda found: int(found["size"]) >= size, timeout, 2)
    if int(disk["size"]) < size:
        raise GrowthError(
            f"{disk['path']} has {int(disk['size']) // _GIB} GiB after {timeout:g} s, expected {volume['size_gib']}: "
            f"run again when EC2 has modified {volume['id']}"
        )
    part = mounted_part(disk)
    if part is None:
        return False
    measure = ("findmnt", "--noheadings", "--first-only", "--bytes", "--output", "FSTYPE,SIZE", part["mountpoint"])
    kind, before = _output(run, *measure).split()
    commands = {"xfs": ("xfs_growfs", part["mountpoint"]), "ext4": ("resize2fs", part["path"])}
    if kind not in commands:
        raise GrowthError(f"{part['path']} has a file system of type {kind}, expected xfs or ext4: grow it manually")
    if part is not disk:
        command = ["growpart", disk["path"], re.sub(r"^.*\D", "", part["path"])]
        code, out, error = run(command)
        if code and not out.startswith("NOCHANGE"):
            raise GrowthError(f"{' '.join(command)} failed with exit code {code}: {(out + error).strip()}")
    _output(run, *commands[kind])
    return _output(run, *measure).split()[1] != before
