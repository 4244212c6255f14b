"""Finding the file system of an EBS volume, and growing a real one on a loop device."""

import os
import shutil
import subprocess

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.file_system_growth import (
    GrowthError,
    disk_of,
    grow,
    mounted_part,
)

DISKS = [{"path": "/dev/nvme1n1", "serial": "vol0abc "}, {"path": "/dev/xvda", "serial": None}]


def test_a_disk_is_found_by_serial_number_or_by_its_name_under_xen():
    assert disk_of({"id": "vol-0abc", "device": "/dev/sdf"}, DISKS) == DISKS[0]
    assert disk_of({"id": "vol-1", "device": "/dev/sda1"}, DISKS) == DISKS[1]
    with pytest.raises(GrowthError, match="expected one for vol-2"):
        disk_of({"id": "vol-2", "device": "/dev/sdf"}, DISKS)


def test_of_several_partitions_only_the_root_grows():
    boot, root = ({"type": "part", "mountpoint": path} for path in ("/boot", "/"))
    assert mounted_part({"children": [boot, root]}) == root
    assert mounted_part({"mountpoint": None}) is None
    with pytest.raises(GrowthError, match="grow them manually"):
        mounted_part({"path": "/dev/xvdf", "children": [{"type": "lvm", "mountpoint": "/data"}]})


def run(command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout, done.stderr


@pytest.mark.system
@pytest.mark.skipif(not shutil.which("mkfs.xfs"), reason="needs xfsprogs")
def test_a_mounted_file_system_grows_once_its_disk_has(tmp_path):
    image, mount = tmp_path / "disk", tmp_path / "mount"
    mount.mkdir()
    image.touch()
    os.truncate(image, 2**29)
    code, device, error = run(["losetup", "--find", "--show", str(image)])
    if code:
        pytest.skip(f"needs a loop device: {error}")
    volume = {"id": "vol-1", "device": device.strip(), "size_gib": 1}
    try:
        subprocess.run(["mkfs.xfs", "-q", volume["device"]], check=True)
        if run(["mount", volume["device"], str(mount)])[0]:
            pytest.skip("needs to mount XFS")
        with pytest.raises(GrowthError, match="has 0 GiB after 0 s, expected 1"):
            grow(volume, run, 0)
        os.truncate(image, 2**30)
        subprocess.run(["losetup", "--set-capacity", volume["device"]], check=True)
        assert [grow(volume, run, 0), grow(volume, run, 0)] == [True, False]
        assert shutil.disk_usage(mount).total > 2**29
    finally:
        run(["umount", str(mount)])
        run(["losetup", "--detach", volume["device"]])
