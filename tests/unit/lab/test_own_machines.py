from __future__ import annotations

from ipaddress import IPv4Network

import pytest

from lab import own_machines, preconditions
from lab.errors import LabError
from lab.settings import LabSettings


def test_labs_side_by_side_have_control_networks_of_their_own_that_are_nobodys_on_the_internet():
    subnets = [*(f"10.{number}.0.0/16" for number in range(256)), "192.168.7.0/24"]
    networks = [own_machines.control_network(LabSettings("own", subnet, 5005)) for subnet in subnets]
    assert len(set(networks[:256])) == 256
    assert all(network.subnet_of(IPv4Network("198.18.0.0/15")) for network in networks)


@pytest.mark.parametrize("used", ["10.63.8.0/24", "198.18.0.0/16"])
def test_a_network_of_this_machine_is_rejected_before_anything_is_created(monkeypatch, tmp_path, used):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    monkeypatch.setattr(preconditions, "used_networks", lambda _bridge: {"route by tun0": IPv4Network(used)})
    machines = own_machines.Machines(LabSettings("own", "10.63.0.0/16", 5005), ["node1"], ["debian12"])
    with pytest.raises(LabError, match="tun0"), own_machines.running(machines, print):
        pass
    assert list(tmp_path.iterdir()) == []
