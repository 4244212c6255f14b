"""Availability Zones: an account whose first zone has no EKS, so EKS rejects subnets in it."""

from __future__ import annotations

from moto.ec2.models.availability_zones_and_regions import RegionsAndZonesBackend

from lab.settings import REGION

# Zone ids where EKS has no control plane
WITHOUT_EKS = frozenset({"use1-az3", "usw1-az2", "cac1-az3"})


def apply() -> None:
    """Map the first zone name of the lab's Region to such a zone, as AWS does for some accounts."""
    zones = sorted(RegionsAndZonesBackend.zones[REGION], key=lambda zone: str(zone.name))
    unsupported = next(zone for zone in zones if zone.zone_id in WITHOUT_EKS)
    zones[0].zone_id, unsupported.zone_id = unsupported.zone_id, zones[0].zone_id
