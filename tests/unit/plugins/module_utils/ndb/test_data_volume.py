"""Which disk becomes the data volume, by what lsblk lists on instance types of EC2."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import data_volume as volume

EBS = "Amazon Elastic Block Store"
STORE = "Amazon EC2 NVMe Instance Storage"
LABEL = "ndb-data"


def disk(path: str, model: str | None = None, **more: Any) -> dict[str, Any]:
    empty = {"type": "disk", "fstype": None, "label": None, "pttype": None}
    return {"path": path, **empty, "model": model, **more}


def partition(path: str, **more: Any) -> dict[str, Any]:
    return disk(path, type="part", pttype="gpt", **more)


# The root volume of Ubuntu's images
ROOT = disk(
    "/dev/nvme0n1",
    EBS,
    pttype="gpt",
    children=[
        partition("/dev/nvme0n1p1", fstype="ext4", label="cloudimg-rootfs"),
        partition("/dev/nvme0n1p14", size=4 << 20),
        partition("/dev/nvme0n1p15", fstype="vfat", label="UEFI"),
    ],
)
# Of a type without NVMe, such as r3
XEN_ROOT = disk("/dev/xvda", pttype="gpt", children=[partition("/dev/xvda1", fstype="ext4", label="cloudimg-rootfs")])
MAPPING = {"ami": "/dev/sda1", "ephemeral0": "sdb", "ephemeral1": "sdc", "root": "/dev/sda1"}
ATTACHMENTS = [
    {"device_name": name, "ebs": {"volume_id": volume_id}}
    for name, volume_id in {"/dev/sda1": "vol-0root", "/dev/sdf": "vol-0data", "/dev/sdg": "vol-0other"}.items()
]
INSTANCE_DATA = json.dumps({"ds": {"meta_data": {"block-device-mapping": MAPPING}}, "v1": {"cloud_name": "aws"}})


@pytest.fixture(autouse=True)
def _disks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Path, "is_block_device", lambda path: path.name != "sdx")


def choose(
    *devices: dict[str, Any], device: str = "auto", has_data: bool = False, signatures: str = "", on_ec2: bool = True
) -> tuple[str, str]:
    answers = {"lsblk": json.dumps({"blockdevices": devices}), "wipefs": signatures}
    instance_data, attachments = (INSTANCE_DATA, ATTACHMENTS) if on_ec2 else ("", [])
    return volume.data_volume(device, lambda command: answers[command[0]], instance_data, LABEL, has_data, attachments)


def ours(path: str) -> dict[str, Any]:
    return disk(path, EBS, serial="vol0data")


@pytest.mark.parametrize(
    ("devices", "chosen"),
    [
        pytest.param([ROOT], "", id="r5 without a data volume"),
        pytest.param([ROOT, ours("/dev/nvme1n1")], "/dev/nvme1n1", id="r5"),
        pytest.param([ROOT, disk("/dev/nvme1n1", STORE), ours("/dev/nvme2n1")], "/dev/nvme2n1", id="r5d"),
        pytest.param(
            [disk("/dev/nvme0n1", f"{STORE}  "), disk("/dev/nvme1n1", EBS, pttype="gpt"), ours("/dev/nvme2n1")],
            "/dev/nvme2n1",
            id="instance store first",
        ),
        pytest.param([ROOT, disk("/dev/nvme1n1", EBS), ours("/dev/nvme2n1")], "/dev/nvme2n1", id="a further volume"),
        pytest.param([XEN_ROOT, disk("/dev/xvdb"), disk("/dev/xvdf")], "/dev/xvdf", id="r3"),
        pytest.param(
            [ROOT, disk("/dev/nvme1n1", EBS), disk("/dev/nvme2n1", EBS, fstype="xfs", label=LABEL)],
            "/dev/nvme2n1",
            id="formatted before",
        ),
        pytest.param([ROOT, disk("/dev/nvme1n1", EBS, fstype="ext4")], "", id="somebody else's"),
        pytest.param([ROOT, disk("/dev/sdx"), disk("/dev/loop0", type="loop")], "", id="no disks"),
    ],
)
def test_the_data_volume_is_persistent(devices: list[dict[str, Any]], chosen: str) -> None:
    assert choose(*devices) == (chosen, "")


@pytest.mark.parametrize("store", [disk("/dev/nvme1n1", STORE), disk("/dev/xvdb")], ids=["by model", "by mapping"])
def test_an_instance_store_alone_is_rejected_unless_it_is_reported(store: dict[str, Any]) -> None:
    with pytest.raises(ValueError, match=rf"{store['path']}: found no blank disk other than instance store"):
        choose(ROOT, store)
    assert choose(ROOT, store, device=store["path"]) == (store["path"], "")
    assert choose(ROOT, store, device="") == ("", "")


def test_an_instance_store_that_has_the_data_is_kept_with_a_warning() -> None:
    chosen, warning = choose(ROOT, disk("/dev/nvme1n1", STORE, fstype="xfs", label=LABEL), disk("/dev/nvme2n1", EBS))
    assert chosen == "/dev/nvme1n1"
    assert "/dev/nvme1n1, which has NDB's data, is an instance store" in warning


@pytest.mark.parametrize(
    ("unsigned", "on_ec2"),
    [(disk("/dev/sdb"), False), (disk("/dev/sdf"), False), (disk("/dev/nvme1n1", EBS, serial="vol0other"), True)],
)
def test_a_disk_without_a_signature_is_selected_only_by_name(unsigned: dict[str, Any], on_ec2: bool) -> None:
    chosen, warning = choose(ROOT, unsigned, on_ec2=on_ec2)
    assert chosen == ""
    assert unsigned["path"] in warning and "ndb_datanode_data_device" in warning
    assert choose(ROOT, unsigned, device=unsigned["path"], on_ec2=on_ec2) == (unsigned["path"], "")


def test_a_volume_that_an_earlier_run_has_formatted_needs_no_name() -> None:
    assert choose(ROOT, disk("/dev/sdb", fstype="xfs", label=LABEL), on_ec2=False) == ("/dev/sdb", "")


def test_two_disks_with_the_label_are_an_error() -> None:
    with pytest.raises(ValueError, match="/dev/nvme1n1, /dev/nvme2n1 could each be the data volume, expected one"):
        choose(ROOT, disk("/dev/nvme1n1", EBS, label=LABEL), disk("/dev/nvme2n1", EBS, label=LABEL))


@pytest.mark.parametrize("device", ["auto", "/dev/nvme1n1"])
def test_a_file_system_unknown_to_udev_is_found_on_the_disk(device: str) -> None:
    with pytest.raises(ValueError, match="/dev/nvme1n1 contains gpt, PMBR, which udev has not detected"):
        choose(ROOT, ours("/dev/nvme1n1"), device=device, signatures="gpt\nPMBR\n")


def test_a_new_disk_never_hides_data_that_is_on_another_volume() -> None:
    new = ours("/dev/nvme1n1")
    assert choose(ROOT, new, has_data=True) == ("", "")
    with pytest.raises(ValueError, match="which mounting this one would hide"):
        choose(ROOT, new, device="/dev/nvme1n1", has_data=True)


@pytest.mark.parametrize(
    ("device", "message"),
    [
        ("/dev/nvme7n1", "expected a disk of this VM, which has /dev/nvme0n1, /dev/nvme1n1"),
        ("/dev/nvme0n1", r"contains a partition table \(gpt\), expected a blank disk"),
        ("/dev/nvme0n1p1", "contains ext4, expected a blank disk"),
    ],
)
def test_a_named_device_must_exist_and_be_empty(device: str, message: str) -> None:
    with pytest.raises(ValueError, match=message):
        choose(ROOT, disk("/dev/nvme1n1", EBS), device=device)


def test_a_blank_partition_of_the_root_disk_may_be_named() -> None:
    root = disk("/dev/sda", pttype="gpt", children=[partition("/dev/sda1", fstype="ext4", mountpoint="/")])
    root["children"].append(partition("/dev/sda4", size=400 << 30))
    assert choose(root, device="/dev/sda4") == ("/dev/sda4", "")
    assert choose(root) == ("", "")


def test_the_boot_loaders_partition_only_looks_blank() -> None:
    with pytest.raises(ValueError, match="/dev/nvme0n1p14, which is a partition of 4 MiB"):
        choose(ROOT, device="/dev/nvme0n1p14")


@pytest.mark.parametrize(
    ("used", "found"),
    [
        ({"children": [partition("/dev/sdb1", fstype="ext4", mountpoint="/")]}, "is in use (/)"),
        ({"fstype": "swap", "mountpoint": "[SWAP]"}, "is in use ([SWAP])"),
        ({"mountpoint": "/scratch"}, "is in use (/scratch)"),
        ({"fstype": "LVM2_member", "children": [disk("/dev/mapper/a-b", type="lvm")]}, "contains LVM2_member"),
        ({"children": [disk("/dev/md0", type="raid1")]}, "contains partitions or volumes"),
        ({"fstype": "zfs_member"}, "contains zfs_member"),
    ],
)
def test_no_advice_erases_a_disk(used: dict[str, Any], found: str) -> None:
    with pytest.raises(ValueError, match="choose another") as error:
        choose(disk("/dev/sdb", **used), device="/dev/sdb")
    assert found in str(error.value)
    assert not re.search("wipe|erase", str(error.value))


def test_a_logical_volume_is_listed_and_mounted_under_the_name_of_its_link(tmp_path: Path) -> None:
    link = tmp_path / "vg-ndb"
    link.symlink_to("/dev/dm-0")
    assert choose(disk("/dev/sdb", children=[disk(str(link), type="lvm")]), device=str(link)) == (str(link), "")
    (tmp_path / "mounts").write_text(f"{link} /data xfs rw 0 0\n", encoding="utf-8")
    assert volume.mount_of(str(link), Path("/data"), tmp_path / "mounts", tmp_path / "mounts")


def test_a_named_device_may_be_the_data_volume_already_or_a_link(tmp_path: Path) -> None:
    formatted = disk("/dev/nvme1n1", EBS, fstype="xfs", label=LABEL)
    link = tmp_path / "nvme-Amazon_Elastic_Block_Store_vol0123"
    link.symlink_to("/dev/nvme1n1")
    assert choose(ROOT, formatted, device=str(link), has_data=True) == (str(link), "")


@pytest.mark.parametrize(
    ("source", "temporary"),
    [
        ("/dev/nvme1n1", True),
        ("/dev/nvme2n1", False),
        ("/dev/nvme0n1p1", False),
        ("/dev/xvdb1", True),
        ("overlay", False),
    ],
)
def test_data_on_an_instance_store_is_found_by_its_mount(source: str, temporary: bool) -> None:
    mapped = disk("/dev/xvdb", children=[partition("/dev/xvdb1", fstype="xfs")])
    devices = [ROOT, disk("/dev/nvme1n1", STORE, fstype="xfs"), disk("/dev/nvme2n1", EBS, fstype="xfs"), mapped]
    answers = {"lsblk": json.dumps({"blockdevices": devices}), "findmnt": f"{source}\n"}
    assert volume.is_temporary(Path("/data/ndb"), lambda command: answers[command[0]], INSTANCE_DATA) is temporary


@pytest.mark.parametrize("text", ["", "{", "[]", '{"ds": null}', '{"ds": {"meta_data": {"block-device-mapping": []}}}'])
def test_without_cloud_inits_mapping_no_disk_is_mapped(text: str) -> None:
    assert volume.mapped_instance_stores(text) == []


@pytest.mark.parametrize(
    ("mounts", "fstab", "source"),
    [
        ("/dev/sdb /data xfs rw 0 0\n", "# /dev/old /data xfs\n\nLABEL=d\t/data  xfs nofail 0 0\n", "LABEL=d"),
        ("/dev/sdb /data xfs rw 0 0\n", "#LABEL=d /data xfs nofail 0 0\n", None),
        ("/dev/sdb /data xfs rw 0 0\n", None, None),
        ("/dev/sdb /other xfs rw 0 0\n", "LABEL=d /data xfs nofail 0 0\n", None),
        ("/dev/sdb /data xfs rw 0 0\ntmpfs /data tmpfs rw 0 0\n", "LABEL=d /data xfs nofail 0 0\n", None),
    ],
)
def test_a_volume_is_mounted_where_kernel_and_fstab_have_it(
    tmp_path: Path, mounts: str, fstab: str | None, source: str | None
) -> None:
    (tmp_path / "mounts").write_text(mounts, encoding="ascii")
    if fstab:
        (tmp_path / "fstab").write_text(fstab, encoding="ascii")
    found = volume.mount_of("/dev/sdb", Path("/data"), tmp_path / "mounts", tmp_path / "fstab")
    assert found == ([source, "/data", "xfs", "nofail"] if source else [])


def test_a_volume_that_fstab_expects_is_missing_unless_a_disk_can_be_mounted(tmp_path: Path) -> None:
    tables = {"mounts": tmp_path / "mounts", "fstab": tmp_path / "fstab"}
    assert not volume.is_volume_missing("", Path("/data/ndb"), LABEL, **tables)
    tables["fstab"].write_text(f"LABEL={LABEL} /data/ndb xfs nofail 0 0\n", encoding="ascii")
    assert volume.is_volume_missing("", Path("/data/ndb"), LABEL, **tables)
    assert not volume.is_volume_missing("/dev/nvme1n1", Path("/data/ndb"), LABEL, **tables)
