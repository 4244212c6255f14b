"""needrestart leaves the services of the collection running."""

from __future__ import annotations

import re

import pytest

from tests.repository import ROOT

SETTINGS = ROOT / "roles/settings/files/needrestart/lambdafs.conf"
UNITS = sorted(path.name.removesuffix(".j2") for path in ROOT.glob("roles/*/templates/*.service.j2"))
# A restart of these causes no downtime
UNIMPORTANT = ["zookeeper-exporter.service"]


def left_running(unit: str) -> bool:
    pattern = re.search(r"qr\((.+)\)\}", SETTINGS.read_text(encoding="ascii"))
    assert pattern
    return re.search(pattern[1], unit) is not None


@pytest.mark.parametrize("unit", [*UNITS, "lambdafs-benchmark-leader.service"])
def test_each_service_is_left_running(unit: str) -> None:
    assert left_running(unit) is (unit not in UNIMPORTANT)


@pytest.mark.parametrize("unit", ["ssh.service", "systemd-journald.service", "my-zookeeper.service"])
def test_the_other_services_are_restarted(unit: str) -> None:
    assert not left_running(unit)
