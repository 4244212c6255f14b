"""Which networks of the machine a lab's subnet must not overlap."""

from __future__ import annotations

from ipaddress import IPv4Network
from pathlib import Path

import pytest

from lab.errors import LabError
from lab.machines.routes import Route
from lab.preconditions import PROGRAMS, overlaps, resolver_addresses, route_networks, uses_nftables
from lab.settings import CHECKOUT, LabSettings, load, validated

ROUTES: list[Route] = [
    {"dst": "default", "gateway": "192.0.2.1", "dev": "eth0"},
    {"dst": "192.0.2.0/24", "dev": "eth0"},
    {"dst": "10.0.0.0/16", "dev": "podman1"},
    {"dst": "10.8.0.1", "dev": "tun0"},
    {"type": "local", "dst": "10.0.0.1", "dev": "podman1"},
    {"type": "broadcast", "dst": "10.0.255.255", "dev": "eth0"},
    {"type": "unreachable", "dst": "10.0.0.0/16", "dev": "lo", "metric": 4242},
]


def test_own_bridge_and_fence_and_the_default_route_do_not_count() -> None:
    assert list(route_networks(ROUTES, "podman1").values()) == [IPv4Network("192.0.2.0/24"), IPv4Network("10.8.0.1/32")]


def test_overlap_names_the_route() -> None:
    used = route_networks(ROUTES, None)
    assert overlaps(IPv4Network("10.0.0.0/12"), used) == [
        "route 10.0.0.0/16 by podman1",
        "route 10.8.0.1 by tun0",
        "route 10.0.0.0/16 the fence of another lab",
    ]
    assert overlaps(IPv4Network("10.1.0.0/16"), used) == []


def test_overlap_names_the_name_server() -> None:
    used = resolver_addresses("# none\nsearch example.org\nnameserver fe80::1\nnameserver 10.255.255.53\n")
    assert overlaps(IPv4Network("10.255.0.0/16"), used) == ["name server 10.255.255.53 of /etc/resolv.conf"]


@pytest.mark.parametrize(
    ("name", "subnet", "port"),
    [
        ("Lab", "10.0.0.0/16", 5005),
        ("a/b", "10.0.0.0/16", 5005),
        ("lab", "10.0.0.0/33", 5005),
        ("lab", "10.0.0.1/16", 5005),
        ("lab", "8.8.0.0/16", 5005),
        ("lab", "10.0.0.0/28", 5005),
        ("lab", "10.0.0.0/16", 80),
    ],
)
def test_invalid_settings_are_rejected(name: str, subnet: str, port: int) -> None:
    with pytest.raises(LabError, match="expected"):
        validated(name, subnet, port)


def test_vms_are_of_a_known_system() -> None:
    assert validated("lab", "10.0.0.0/16", 5005, "debian13").vm == "debian13"
    with pytest.raises(LabError, match="LAMBDAFS_LAB_VM is 'ubuntu', expected one of debian12, debian13"):
        validated("lab", "10.0.0.0/16", 5005, "ubuntu")


def test_settings_without_a_vm_system_are_still_read(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    file = LabSettings("one", "10.0.0.0/16", 5005).files.settings
    file.parent.mkdir(parents=True)
    file.write_text('{"name": "one", "subnet": "10.0.0.0/16", "port": 5005}', encoding="utf-8")
    assert load("one") == LabSettings("one", "10.0.0.0/16", 5005, "debian12")


def test_nft_is_needed_where_netavark_uses_it() -> None:
    assert uses_nftables('{\n  "version": "1.14.0",\n  "default_fw_driver": "nftables"\n}')
    assert not uses_nftables('{\n  "version": "1.4.0"\n}')
    assert not uses_nftables("")


def test_make_installs_the_required_packages() -> None:
    lines = (CHECKOUT / "tools/system-packages.txt").read_text(encoding="utf-8").splitlines()
    installed = {line.split(" | ")[0] for line in lines}
    assert {*PROGRAMS.values(), "nftables", "debian-archive-keyring"} <= installed


def test_state_is_stored_below_xdg_state_home(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    assert LabSettings("one", "10.0.0.0/16", 5005).files.pid == tmp_path / "lambdafs-lab" / "one" / "server.pid"
