# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the data volume of a data node.

A disk without a signature may have data, as with plain dm-crypt, and a new encrypted EBS volume does not read as zeros.
So only two disks are formatted: the one that the user names, and the data volume of an EC2 instance.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..common.mounts import FSTAB, MOUNTS, mount_entry
from ..common.tiers import DATA_DEVICE
from ..vms.blank_disks import content, require_blank
from ..vms.file_system_growth import GrowthError, disk_of

_COLUMNS = "PATH,TYPE,FSTYPE,LABEL,PTTYPE,MODEL,SERIAL,MOUNTPOINT,SIZE"
LSBLK = ("lsblk", "--json", "--tree", "--bytes", "--output", _COLUMNS)
FINDMNT = ("findmnt", "--noheadings", "--nofsroot", "--output", "SOURCE", "--target")
# EC2 gives its NVMe disks two models: this one, and "Amazon Elastic Block Store"
INSTANCE_STORE_MODEL = "Amazon EC2 NVMe Instance Storage"
# cloud-init's copy of the EC2 metadata, needed because disks of older instance types have no model
INSTANCE_DATA = Path("/run/cloud-init/instance-data.json")
# The partitions of boot loaders and firmware have no signature, but all are smaller
_SMALLEST_PARTITION = 1 << 30


def mapped_instance_stores(text: str) -> list[str]:
    """Paths of the instance stores that have no model, from cloud-init's instance data.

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

    `labelled` were formatted by an earlier run, `blank` have no signature, `temporary` are the instance stores, and
    `attached` is the EBS volume that EC2 lists as the instance's data volume.
    """

    labelled: tuple[str, ...] = ()
    blank: tuple[str, ...] = ()
    temporary: tuple[str, ...] = ()
    attached: str = ""

    def choose(self) -> str | None:
        """The data volume, or None if there is none.

        Raises:
            ValueError: there are several candidates, or only instance stores.
        """
        lasting = [disk for disk in self.blank if disk not in self.temporary]
        candidates = self.labelled or [disk for disk in lasting if disk == self.attached]
        if len(candidates) > 1:
            raise ValueError(
                f"{', '.join(candidates)} could each be the data volume, expected one: set ndb_datanode_data_device"
            )
        if self.blank and not lasting and not candidates:
            raise ValueError(
                f"{', '.join(self.blank)}: found no blank disk other than instance store, which is erased when the VM "
                f"stops, expected an EBS volume for NDB's data: attach one as {DATA_DEVICE} (new VMs get one from "
                "lambdafs_ndb_datanode_data_volume_gib), or set ndb_datanode_data_device to '' for the root volume, "
                "or to the instance store"
            )
        return candidates[0] if candidates else None


def _attached(disks: Sequence[Mapping[str, Any]], attachments: Sequence[Mapping[str, Any]]) -> str:
    for one in attachments:
        if one["device_name"] == DATA_DEVICE:
            with suppress(GrowthError):  # a container, or an inventory that is outdated
                return str(disk_of({"id": one["ebs"]["volume_id"], "device": DATA_DEVICE}, disks)["path"])
    return ""


def find_disks(
    devices: Sequence[Mapping[str, Any]],
    label: str,
    mapped: Collection[str] = (),
    attachments: Sequence[Mapping[str, Any]] = (),
) -> Disks:
    """The disks that may be the data volume.

    Args:
        devices: what `LSBLK` lists, as a tree.
        label: the file system label that an earlier run set.
        mapped: paths of instance stores that have no model.
        attachments: the block device mappings of the EC2 instance.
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
        attached=_attached(disks, attachments),
    )


def every_device(devices: Sequence[Mapping[str, Any]]) -> Iterator[Mapping[str, Any]]:
    """All devices of a tree."""
    for device in devices:
        yield device
        yield from every_device(device.get("children") or ())


def _listed(device: str, devices: Sequence[Mapping[str, Any]]) -> Mapping[str, Any] | None:
    """The entry of a device in a tree. That of a logical volume has the path of a link."""
    path = Path(device).resolve()
    return next((one for one in every_device(devices) if Path(one["path"]).resolve() == path), None)


def _why_not_blank(device: Mapping[str, Any]) -> str:
    if mounted := [one["mountpoint"] for one in every_device([device]) if one.get("mountpoint")]:
        return f"is in use ({', '.join(mounted)})"
    if content(device):
        return f"contains {content(device)}"
    if device["type"] == "part" and (size := int(device.get("size") or _SMALLEST_PARTITION)) < _SMALLEST_PARTITION:
        return f"is a partition of {size >> 20} MiB and may belong to the boot loader"
    return ""


def check_named(device: str, devices: Sequence[Mapping[str, Any]], label: str) -> bool:
    """Whether an explicitly named device is still blank.

    Args:
        device: its path, or a link to it such as those in `/dev/disk/by-id`.
        devices: what `LSBLK` lists, as a tree.
        label: the file system label that an earlier run set.

    Raises:
        ValueError: the device does not exist, or contains something other than the data volume.
    """
    found = _listed(device, devices)
    if found is None:
        known = ", ".join(one["path"] for one in devices if one["type"] == "disk") or "none"
        raise ValueError(f"ndb_datanode_data_device is {device}, expected a disk of this VM, which has {known}")
    if found.get("label") == label:
        return False
    # lsblk cannot prove that a disk is unused, for example by ZFS or a virtual machine, so no advice erases one
    if reason := _why_not_blank(found):
        raise ValueError(
            f"ndb_datanode_data_device is {device}, which {reason}, expected a blank disk or partition: choose "
            "another, or set it to '' to use the file system of ndb_common_datanode_data_dir"
        )
    return True


def data_volume(
    device: str,
    run: Callable[[Sequence[str]], str],
    instance_data: str,
    label: str,
    has_data: bool,
    attachments: Sequence[Mapping[str, Any]] = (),
) -> tuple[str, str]:
    """The data volume, and a warning if there is one.

    Args:
        device: the path of a device, or `auto`; empty for the root volume.
        run: returns the standard output of a command.
        instance_data: cloud-init's instance data.
        label: the file system label that an earlier run set.
        has_data: whether the data node has data where the volume would be mounted.
        attachments: the block device mappings of the EC2 instance; empty for any other host.

    Raises:
        ValueError: the device cannot be determined, or the named one cannot be used.
    """
    if not device:
        return "", ""
    devices = json.loads(run(LSBLK))["blockdevices"]
    if device != "auto":
        if not check_named(device, devices, label):
            return device, ""
        if has_data:
            raise ValueError(
                f"ndb_datanode_data_device is {device}, which is blank, but the data node has its data on another "
                "volume, which mounting this one would hide: set ndb_datanode_data_device to auto"
            )
        require_blank(device, run)
        return device, ""
    disks = find_disks(devices, label, mapped_instance_stores(instance_data), attachments)
    if has_data and not disks.labelled:
        return "", ""
    chosen = disks.choose() or ""
    if disks.blank and not chosen:
        return "", (
            f"NDB's data goes to the file system of ndb_common_datanode_data_dir, not to {', '.join(disks.blank)}: a "
            "disk without a signature may have data, and is formatted only if ndb_datanode_data_device names it"
        )
    if chosen in disks.blank:
        require_blank(chosen, run)
    if chosen not in disks.temporary:
        return chosen, ""
    return chosen, (
        f"{chosen}, which has NDB's data, is an instance store: it is erased when the VM stops, and the data can then "
        "be recovered only from a running peer; see docs/ndb.md to move it to an EBS volume"
    )


def size_bytes(device: str, run: Callable[[Sequence[str]], str]) -> int:
    """The size of a block device."""
    return int(run(["lsblk", "--bytes", "--nodeps", "--noheadings", "--output", "SIZE", device]))


def is_temporary(directory: Path, run: Callable[[Sequence[str]], str], instance_data: str) -> bool:
    """Whether a directory is on an instance store, which is erased when the VM stops.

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
    """Source, path, type and options of a directory in fstab; empty unless the device is mounted there."""
    is_mounted = [Path(source).resolve() for source in mount_entry(mounts, directory)[:1]] == [Path(device).resolve()]
    return mount_entry(fstab, directory) if is_mounted else []


def is_volume_missing(device: str, directory: Path, label: str, mounts: Path = MOUNTS, fstab: Path = FSTAB) -> bool:
    """Whether fstab expects the data volume at a directory, but no disk can be mounted there."""
    return not device and mount_entry(fstab, directory)[:1] == [f"LABEL={label}"] and not mount_entry(mounts, directory)
