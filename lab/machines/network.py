"""The lab's podman network: one bridge that emulates every VPC of the lab."""

from __future__ import annotations

from pathlib import Path

from lab import commands
from lab.machines import podman, routes
from lab.settings import LabSettings


def network_name(lab: str) -> str:
    """The name of a lab's network in podman."""
    return f"lambdafs-lab-{lab}"


def bridge(lab: str) -> str | None:
    """The device of the lab's network, or None if there is no network yet."""
    name = network_name(lab)
    return podman.network_device(name) if name in podman.networks(lab) else None


def pin_address(lab: str) -> None:
    """Pin the bridge's MAC address, once a container runs on it.

    Linux would use the lowest address of its ports, and each change disconnects VMs until their next ARP request.
    """
    pin_address_of(network_name(lab))


def pin_address_of(network: str) -> None:
    """The same for any network of podman."""
    device = podman.network_device(network)
    address = Path("/sys/class/net", device, "address").read_text(encoding="ascii").strip()
    commands.output("ip", "link", "set", "dev", device, "address", address)


def ensure(settings: LabSettings) -> bool:
    """Create the network if it is absent or has another subnet; returns whether it was created."""
    name = network_name(settings.name)
    is_there = name in podman.networks(settings.name)
    if is_there and podman.network_subnets(name) != [settings.subnet]:
        remove(settings.name)
        is_there = False
    if not is_there:
        podman.create_network(settings.name, name, settings.subnet, str(settings.network.network_address + 1))
    routes.fence(settings.subnet)
    return not is_there


def remove(lab: str) -> None:
    """Remove the lab's containers and then its networks, if they exist."""
    podman.remove(*(container.name for container in podman.containers(lab)))
    for name in podman.networks(lab):
        for subnet in podman.network_subnets(name):
            routes.unfence(subnet)
        podman.remove_network(name)
