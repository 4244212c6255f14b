"""Plans the actions that keep a lab's containers in sync with its EC2 instances: a pure function of both."""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from enum import Enum

from lab.machines.podman import Container

LAB_REASON = "Server.InternalError: lab:"
"""How the StateReason of an instance begins that the lab could not run."""


@dataclass(frozen=True)
class Vm:
    """One EC2 instance as the API shows it.

    Attributes:
        state: pending, running, stopping, stopped, shutting-down or terminated.
        authorized_key: the public keys of the instance's key pair and user data in OpenSSH form, one on each line.
        reboot_requested: RebootInstances was called and the reboot is pending.
    """

    instance_id: str
    address: str
    hostname: str
    state: str
    authorized_key: str = ""
    reboot_requested: bool = False
    image_id: str = ""


class Kind(Enum):
    """The kinds of action for an instance."""

    LAUNCH = "launch"
    START = "start"
    AWAIT_SSH = "await ssh"
    RESTART = "restart"
    STOP = "stop"
    REMOVE = "remove"
    MARK_STOPPED = "mark stopped"
    MARK_TERMINATED = "mark terminated"
    REFUSE = "refuse"


@dataclass(frozen=True)
class Action:
    """One planned action.

    Attributes:
        container: name of the affected container, or an empty string if there is none yet.
        reason: why the instance cannot run; only for REFUSE.
    """

    kind: Kind
    instance_id: str
    container: str = ""
    reason: str = ""


def plan(
    vms: Iterable[Vm],
    containers: Iterable[Container],
    network: ipaddress.IPv4Network,
    busy: Collection[str] = (),
) -> list[Action]:
    """The next actions that reconcile the containers with the instances.

    Args:
        vms: all instances of the lab.
        containers: all containers of the lab.
        network: the lab's subnet.
        busy: ids of instances with an action in progress; they are skipped.
    """
    by_instance = {container.instance_id: container for container in containers}
    known = {vm.instance_id: vm for vm in vms}
    holders = {container.address: container.instance_id for container in by_instance.values()}
    addresses = _Addresses(network, holders, known)
    actions = []
    for vm in known.values():
        if vm.instance_id in busy:
            continue
        action = _for_vm(vm, by_instance.get(vm.instance_id), addresses)
        if action is not None:
            actions.append(action)
            if action.kind is Kind.LAUNCH:
                holders[vm.address] = vm.instance_id
    actions += [
        Action(Kind.REMOVE, container.instance_id, container.name)
        for container in by_instance.values()
        if container.instance_id not in known and container.instance_id not in busy
    ]
    return actions


@dataclass(frozen=True)
class _Addresses:
    """The lab's addresses.

    Attributes:
        network: the lab's subnet.
        holders: the instance that has a container at each address.
        known: the instances by their ids.
    """

    network: ipaddress.IPv4Network
    holders: dict[str, str]
    known: dict[str, Vm]


def _for_vm(vm: Vm, container: Container | None, addresses: _Addresses) -> Action | None:
    """The next action for one instance, or None if there is nothing to do."""
    match vm.state:
        case "pending":
            return _for_pending_vm(vm, container, addresses)
        case "running":
            return _for_running_vm(vm, container)
        case "stopping" | "stopped":
            if container is not None and container.is_running:
                return Action(Kind.STOP, vm.instance_id, container.name)
            return Action(Kind.MARK_STOPPED, vm.instance_id) if vm.state == "stopping" else None
        case _:
            if container is not None:
                return Action(Kind.REMOVE, vm.instance_id, container.name)
            return Action(Kind.MARK_TERMINATED, vm.instance_id) if vm.state == "shutting-down" else None


def _for_pending_vm(vm: Vm, container: Container | None, addresses: _Addresses) -> Action | None:
    if container is not None:
        match container.state:
            case "running":
                return Action(Kind.AWAIT_SSH, vm.instance_id, container.name)
            case "created" | "configured":
                return Action(Kind.REMOVE, vm.instance_id, container.name)
            case _:
                return Action(Kind.START, vm.instance_id, container.name)
    if ipaddress.IPv4Address(vm.address) not in addresses.network:
        return Action(
            Kind.REFUSE,
            vm.instance_id,
            reason=f"address {vm.address} is outside the lab's subnet {addresses.network}; "
            "use a VPC and a subnet inside it",
        )
    holder = addresses.holders.get(vm.address)
    if holder is None:
        return Action(Kind.LAUNCH, vm.instance_id)
    if holder in addresses.known and addresses.known[holder].state in ("pending", "running", "stopping", "stopped"):
        return Action(
            Kind.REFUSE,
            vm.instance_id,
            reason=f"address {vm.address} belongs to {holder} already, and all VPCs of a lab share one network",
        )
    return None


def _for_running_vm(vm: Vm, container: Container | None) -> Action | None:
    if container is None:
        return Action(Kind.REFUSE, vm.instance_id, reason="its container was removed by something other than the lab")
    if not container.is_running:
        return Action(Kind.MARK_STOPPED, vm.instance_id, container.name)
    if vm.reboot_requested:
        return Action(Kind.RESTART, vm.instance_id, container.name)
    return None
