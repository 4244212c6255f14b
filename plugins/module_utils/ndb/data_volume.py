# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which disk of a VM is the data volume of a data node: never one that a stop of the VM erases, unless it is named."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

LSBLK = ("lsblk", "--json", "--tree", "--output", "PATH,TYPE,FSTYPE,LABEL,PTTYPE,MODEL")
FINDMNT = ("findmnt", "--noheadings", "--nofsroot", "--output", "SOURCE", "--target")
WIPEFS = ("wipefs", "--noheadings", "--output", "TYPE")
# EC2 gives its NVMe disks two models: this one, and "Amazon Elastic Block Store"
INSTANCE_STORE_MODEL = "Amazon EC2 NVMe Instance Storage"
# Where cloud-init keeps what EC2 says of the VM: disks of older instance types have no model
INSTANCE_DATA = Path("/run/cloud-init/instance-data.json")
MOUNTS = Path("/proc/mounts")
FSTAB = Path("/etc/fstab")


def mapped_instance_stores(text: str) -> list[str]:
    """Paths that instance stores without a model have, by cloud-init's instance data.

    EC2 maps them as `sdb`, which Linux calls `xvdb`.
    """
    try:
        mapping = json.loads(text)["ds"]["meta_data"]["block-device-mapping"]
        disks = [str(disk).rpartition("/")[2] for name, disk in mapping.items() if name.startswith("ephemeral")]
    except (ValueError, KeyError, TypeError, AttributeError):
        return []
    return [f"/dev/{prefix}{disk[2:]}" for disk in disks for prefix in ("sd", "xvd")]


@dataclass(frozen=True)
class Disks:
    """The disks of a VM that may be the data volume.

    `labelled` were formatted by an earlier run; `blank` have no content; `temporary` are those of all disks that a stop
    of the VM erases.
    """

    labelled: tuple[str, ...] = ()
    blank: tuple[str, ...] = ()
    temporary: tuple[str, ...] = ()

    def choose(self) -> str | None:
        """The data volume; None where there is none.

        Raises:
            ValueError: more than one disk may be it, or none but those that a stop erases.
        """
        lasting = [disk for disk in self.blank if disk not in self.temporary]
        candidates = self.labelled or lasting
        if len(candidates) > 1:
            raise ValueError(
                f"{', '.join(candidates)} may be the data volume, expected one: set ndb_datanode_data_device"
            )
        if self.blank and not candidates:
            raise ValueError(
                f"{', '.join(self.blank)}: an instance store, which a stop of the VM erases, and no other disk without"
                " content found, expected an EBS volume for NDB's data: attach one, as new VMs get it by"
                " lambdafs_ndb_datanode_data_volume_gib, or set ndb_datanode_data_device to '' for the root volume, or"
                " to the instance store"
            )
        return candidates[0] if candidates else None


def find_disks(devices: Sequence[Mapping[str, Any]], label: str, mapped: Collection[str] = ()) -> Disks:
    """The disks that may be the data volume.

    Args:
        devices: what `LSBLK` lists, as a tree.
        label: the label of a file system that an earlier run has made.
        mapped: paths of instance stores that have no model.
    """
    disks = [device for device in devices if device["type"] == "disk" and Path(device["path"]).is_block_device()]
    return Disks(
        labelled=tuple(disk["path"] for disk in disks if disk.get("label") == label),
        blank=tuple(disk["path"] for disk in disks if not content(disk)),
        temporary=tuple(
            disk["path"]
            for disk in disks
            if (disk.get("model") or "").strip() == INSTANCE_STORE_MODEL or disk["path"] in mapped
        ),
    )


def content(device: Mapping[str, Any]) -> str:
    """What a device holds, in a few words; empty for nothing."""
    for name, words in (("fstype", "{}"), ("pttype", "a partition table ({})")):
        if device.get(name):
            return words.format(device[name])
    return "partitions or volumes" if device.get("children") else ""


def every_device(devices: Sequence[Mapping[str, Any]]) -> Iterator[Mapping[str, Any]]:
    """All devices of a tree."""
    for device in devices:
        yield device
        yield from every_device(device.get("children") or ())


def check_named(device: str, devices: Sequence[Mapping[str, Any]], label: str) -> bool:
    """Whether a device that was named is still without content.

    Args:
        device: its path, or a link to it such as those in `/dev/disk/by-id`.
        devices: what `LSBLK` lists, as a tree.
        label: the label of a file system that an earlier run has made.

    Raises:
        ValueError: the VM has no such device, or it holds something else than the data volume.
    """
    path = str(Path(device).resolve())
    found = next((one for one in every_device(devices) if one["path"] == path), None)
    if found is None:
        known = ", ".join(one["path"] for one in devices if one["type"] == "disk") or "none"
        raise ValueError(f"ndb_datanode_data_device is {device}, expected a disk of this VM, which has {known}")
    if found.get("label") == label:
        return False
    if content(found):
        raise ValueError(
            f"ndb_datanode_data_device is {device}, which holds {content(found)}, expected a disk without content: name"
            " another, or empty this one by wipefs if nobody needs what is on it"
        )
    return True


def require_blank(device: str, run: Callable[[Sequence[str]], str]) -> None:
    """Read the device itself: `lsblk` says what udev knows, which may be nothing yet.

    Raises:
        ValueError: it holds something.
    """
    if found := run([*WIPEFS, device]).split():
        raise ValueError(
            f"{device} holds {', '.join(found)}, of which udev does not know, expected a disk without content"
        )


def data_volume(
    device: str, run: Callable[[Sequence[str]], str], instance_data: str, label: str, has_data: bool
) -> tuple[str, str]:
    """The data volume, and what to warn of.

    Args:
        device: the path of a device, or `auto`; empty for the root volume.
        run: returns the standard output of a command.
        instance_data: cloud-init's instance data.
        label: the label of a file system that an earlier run has made.
        has_data: whether the data node has data where the volume would be mounted.

    Raises:
        ValueError: no device can be told, or the named one cannot be it.
    """
    if not device:
        return "", ""
    devices = json.loads(run(LSBLK))["blockdevices"]
    if device != "auto":
        if not check_named(device, devices, label):
            return device, ""
        if has_data:
            raise ValueError(
                f"ndb_datanode_data_device is {device}, which is without content, and the data node has its data on"
                " another volume, which this one would hide: set ndb_datanode_data_device to auto"
            )
        require_blank(device, run)
        return device, ""
    disks = find_disks(devices, label, mapped_instance_stores(instance_data))
    if has_data and not disks.labelled:
        return "", ""
    chosen = disks.choose() or ""
    if chosen in disks.blank:
        require_blank(chosen, run)
    if chosen not in disks.temporary:
        return chosen, ""
    return chosen, (
        f"{chosen}, which has NDB's data, is an instance store: a stop of the VM erases it, and only a peer that still"
        " runs can give the data back; docs/ndb.md says how to move it to an EBS volume"
    )


def is_temporary(directory: Path, run: Callable[[Sequence[str]], str], instance_data: str) -> bool:
    """Whether a directory is on an instance store, which a stop of the VM erases.

    Args:
        directory: one that exists.
        run: returns the standard output of a command.
        instance_data: cloud-init's instance data.
    """
    source = run([*FINDMNT, str(directory)]).strip()
    devices = json.loads(run(LSBLK))["blockdevices"]
    temporary = find_disks(devices, "", mapped_instance_stores(instance_data)).temporary
    return any(one["path"] == source for disk in devices if disk["path"] in temporary for one in every_device([disk]))


def mount_of(device: str, directory: Path, mounts: Path = MOUNTS, fstab: Path = FSTAB) -> list[str]:
    """Source, path, type and options of a directory in fstab; none unless the device is mounted there."""

    def entry(table: Path) -> list[str]:
        lines = table.read_text(encoding="utf-8", errors="replace").splitlines() if table.is_file() else []
        rows = [line.split()[:4] for line in lines if not line.lstrip().startswith("#")]
        return next((row for row in reversed(rows) if row[1:2] == [str(directory)]), [])

    return entry(fstab) if entry(mounts)[:1] == [str(Path(device).resolve())] else []
