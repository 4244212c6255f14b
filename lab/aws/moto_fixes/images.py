"""Machine images: upstream's in its region, and official Ubuntu LTS ones in every region."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from moto.ec2.models.amis import Ami, AmiBackend

from lab.aws.moto_fixes.patching import ec2_error, replace
from lab.settings import REGION
from lab.software import upstream_amis

CANONICAL = "099720109477"
UPSTREAM_OWNER = "000000000001"
# Size of the snapshot behind an image's root volume, in GiB, by its owner
SNAPSHOT_GIB = {CANONICAL: 8, UPSTREAM_OWNER: 40}
UBUNTU = {
    "ubuntu/images/hvm-ssd-gp3/ubuntu-resolute-26.04-amd64-server-20261101": "2026-11-01T08:00:00.000",
    "ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-20260901": "2026-09-01T08:00:00.000",
    "ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-20260301": "2026-03-01T08:00:00.000",
    "ubuntu/images/hvm-ssd/ubuntu-jammy-22.04-amd64-server-20260801": "2026-08-01T08:00:00.000",
    "ubuntu/images/hvm-ssd/ubuntu-jammy-22.04-amd64-server-20260201": "2026-02-01T08:00:00.000",
}


def image_id(region: str, name: str) -> str:
    """An AMI id that is the same on every run and differs between regions."""
    return f"ami-{hashlib.sha256(f'{region} {name}'.encode()).hexdigest()[:17]}"


def images_of(region: str) -> list[dict[str, str]]:
    """Id, name, owner and creation date (ISO 8601) of every image of a region."""
    images = [
        {"ami_id": image_id(region, name), "name": name, "owner_id": CANONICAL, "created": created}
        for name, created in UBUNTU.items()
    ]
    if region == REGION and upstream_amis.are_published():
        images += [
            {"ami_id": ami_id, "name": name, "owner_id": UPSTREAM_OWNER, "created": "2023-03-01T08:00:00.000"}
            for ami_id, name in upstream_amis.NAMES.items()
        ]
    return images


def snapshot_gib(image: Any) -> int:
    """The minimum size of an image's root volume, in GiB."""
    return SNAPSHOT_GIB.get(image.owner_id, 8)


def check_root_volume(image: Any, mappings: Iterable[Mapping[str, Any]]) -> None:
    """Raise EC2's error if a launch requests a root volume that is smaller than the image's snapshot."""
    limit = snapshot_gib(image)
    for mapping in mappings:
        size = int((mapping.get("Ebs") or {}).get("VolumeSize") or limit)
        if mapping.get("DeviceName") == image.root_device_name and size < limit:
            raise ec2_error(
                "InvalidBlockDeviceMapping",
                f"Volume of size {size}GB is smaller than snapshot '{image.ebs_snapshot.id}', expect size >= {limit}GB",
            )


def _mappings(self: Any) -> list[dict[str, Any]]:
    """Replaces Ami.block_device_mappings."""
    disk = {"SnapshotId": self.ebs_snapshot.id, "VolumeSize": snapshot_gib(self), "VolumeType": "gp3"}
    return [{"DeviceName": self.root_device_name, "Ebs": {**disk, "DeleteOnTermination": True}}]


def _load(self: Any) -> None:
    """Replaces AmiBackend._load_amis."""
    for image in images_of(self.region_name):
        self.amis[image["ami_id"]] = Ami(
            self,
            image["ami_id"],
            name=image["name"],
            description=f"{image['name']} (a stand-in of the lab)",
            owner_id=image["owner_id"],
            public=True,
            virtualization_type="hvm",
            architecture="x86_64",
            hypervisor="xen",
            root_device_type="ebs",
            root_device_name="/dev/sda1",
            creation_date=datetime.fromisoformat(image["created"]),
        )


def apply() -> None:
    """Patch the list of images."""
    replace(AmiBackend, "_load_amis", _load)
    replace(Ami, "block_device_mappings", property(_mappings))
