"""Directories move to the data volume with their data, and only while nothing uses them."""

import filecmp
import json
import subprocess
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.data_volume import (
    Host,
    find_device,
    plan_mounts,
    prepare,
)

VOLUME = {"id": "vol-1", "device": "/dev/sdf"}
ROOT_DISK = {"path": "/dev/nvme0n1", "type": "disk", "serial": "vol0", "pttype": "gpt"}
UNIT = "zookeeper.service"


@pytest.fixture
def answers():
    return {"systemctl": "0\n", "wipefs": ""}


@pytest.fixture
def host(tmp_path, answers, monkeypatch):
    def run(command):
        return answers[command[0]] if command[0] in answers else subprocess.check_output(command, text=True)

    monkeypatch.setattr(Path, "is_block_device", lambda _path: True)
    return Host(run, tmp_path / "volume", tmp_path / "mounts", tmp_path / "fstab")


@pytest.fixture
def data(tmp_path):
    (tmp_path / "data").mkdir(mode=0o750)
    (tmp_path / "data/snapshot").write_text("znodes")
    return tmp_path / "data"


def move(host, directory):
    (mount,), _warnings = plan_mounts(host, {str(directory): UNIT})
    prepare(host, mount, lambda path, source: filecmp.cmp(path / "snapshot", source / "snapshot", shallow=False))
    return mount


def disks(answers, *others):
    answers["lsblk"] = json.dumps({"blockdevices": [ROOT_DISK, *({"type": "disk"} | one for one in others)]})


def test_the_volume_is_found_by_its_id_beside_other_blank_disks(host, answers):
    disks(answers, {"path": "/dev/nvme1n1", "serial": "vol9"}, {"path": "/dev/nvme2n1", "serial": "vol1"})
    assert find_device(host, VOLUME) == "/dev/nvme2n1"
    assert find_device(host, VOLUME | {"id": ""}) == ""


def test_a_volume_with_other_content_is_rejected(host, answers):
    disks(answers, {"path": "/dev/nvme1n1", "serial": "vol1", "fstype": "ext4"})
    with pytest.raises(ValueError, match="contains ext4"):
        find_device(host, VOLUME)


def test_a_volume_that_was_detached_is_reported(host, answers):
    disks(answers)
    host.fstab.write_text(f"LABEL=lambdafs {host.root} xfs nofail 0 0\n")
    with pytest.raises(ValueError, match="attach it again"):
        find_device(host, VOLUME | {"id": ""})


def test_existing_data_is_copied_and_the_unit_requires_the_mount(host, data):
    mount = move(host, data)
    assert Path(mount["src"], "snapshot").read_text() == "znodes"
    assert Path(mount["src"]).stat().st_mode == data.stat().st_mode
    assert f"x-systemd.required-by={UNIT}" in mount["opts"].split(",")
    assert move(host, data) == mount, "an interrupted move is repeated"

    for table in (host.fstab, host.mounts):
        table.write_text(f"{mount['src']} {data} none bind 0 0\n")
    assert plan_mounts(host, {str(data): UNIT, str(data / "logs"): UNIT}) == ([], [])


def test_data_that_differs_from_the_volumes_is_not_hidden(host, data):
    move(host, data)
    (data / "snapshot").write_text("later znodes")
    with pytest.raises(ValueError, match="different data"):
        move(host, data)


def test_a_blank_replacement_does_not_get_the_outdated_data_below_the_mount(host, data):
    host.fstab.write_text(f"{host.root}{data} {data} none bind 0 0\n")
    assert list(Path(move(host, data)["src"]).iterdir()) == []


def test_a_directory_in_use_stays_with_a_warning(host, answers, data):
    with (data / "snapshot").open():
        mounts, (warning,) = plan_mounts(host, {str(data): UNIT})
    assert mounts == []
    assert f"stop {UNIT}" in warning
    answers["systemctl"] = "612\n"
    assert plan_mounts(host, {str(data): UNIT}) == ([], [warning])
