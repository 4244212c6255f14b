"""A machine of the lab that is on both networks of the user's own machines, and in no inventory."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace

from lab.own_machines import SSH_PORT
from tests.e2e.harness.shell import run
from tests.e2e.own.own_machines import HOSTS, Researcher
from tests.e2e.own.sockets import listening

_NAME = "stranger"
_KEPT_FOR_SPARES = tuple(f"spare{number}" for number in range(20))
_CONNECT = """
import socket, sys
from concurrent.futures import ThreadPoolExecutor

def attempt(target):
    with socket.socket() as client:
        client.settimeout(3)
        address, port = target.split(":")
        return "" if client.connect_ex((address, int(port))) else target

print(*ThreadPoolExecutor(len(sys.argv)).map(attempt, sys.argv[1:]))
"""
_HOLD = "import socket, signal; held = socket.{call}(({address!r}, {port})); signal.pause()"


@dataclass(frozen=True)
class Stranger:
    """`user` has this machine too."""

    user: Researcher

    @classmethod
    def start(cls, user: Researcher) -> Stranger:
        machines = replace(user.machines, names=(*user.machines.names, *_KEPT_FOR_SPARES))
        return cls(replace(user, machines=machines).with_spares(_NAME))

    @property
    def address(self) -> str:
        """On the LAN."""
        return self.user.machines.addresses[_NAME]

    def served(self) -> set[tuple[str, int]]:
        """The deployment's sockets that accept its connection at either address of their host, as host and port."""
        machines, sockets = self.user.machines, listening(self.user)
        assert [one for one in sockets if one.protocol != "tcp" and not one.is_loopback] == [], "cannot be tried"
        # The owner's SSH shows that the stranger reaches the hosts
        ssh = {(host, SSH_PORT) for host in HOSTS}
        targets = {
            f"{addresses[host]}:{port}": (host, port)
            for host, port in {*ssh, *((one.host, one.port) for one in sockets)}
            for addresses in (machines.addresses, machines.control_addresses)
        }
        found = accepted(self.user, _NAME, targets)
        assert {target for target, socket in targets.items() if socket in ssh} <= found
        return {targets[target] for target in found} - ssh

    @contextmanager
    def connected(self, host: str, port: int) -> Iterator[None]:
        """Keep a connection open."""
        with _holding(self.user, _NAME, "create_connection", self.user.machines.addresses[host], port):
            yield

    @contextmanager
    def as_kubernetes_node(self, *taints: str) -> Iterator[None]:
        """Join the cluster as a cordoned node, with taints of these keys."""
        status = {"addresses": [{"type": "InternalIP", "address": self.address}]}
        spec = {"unschedulable": True, "taints": [{"key": key, "effect": "NoSchedule"} for key in taints]}
        node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": _NAME}, "spec": spec}
        file = self.user.home / "node.json"
        file.write_text(json.dumps(node | {"status": status}), encoding="ascii")
        self.user.kubectl("create", f"--filename={file}")
        try:
            yield
        finally:
            run(["kubectl", "delete", "node", _NAME], self.user.checkout, self.user.environment).succeeded()


def accepted(user: Researcher, host: str, targets: Iterable[str]) -> set[str]:
    """Those of the targets, each ADDRESS:PORT, that accept a connection from a machine."""
    return set(user.on(host, shlex.join(["python3", "-c", _CONNECT, *targets])).split())


@contextmanager
def listener(user: Researcher, host: str, port: int) -> Iterator[None]:
    """Listen on every address of a host, as a λFS client does while it runs."""
    with _holding(user, host, "create_server", "", port):
        yield


@contextmanager
def _holding(user: Researcher, host: str, call: str, address: str, port: int) -> Iterator[None]:
    unit, program = f"test-socket-{port}", _HOLD.format(call=call, address=address, port=port)
    user.on(host, shlex.join(["systemd-run", f"--unit={unit}", "python3", "-c", program]))
    try:
        is_open = f"ss --no-header --all --tcp --numeric --processes | grep -q ':{port} .*python3'"
        user.on(host, shlex.join(["timeout", "30", "sh", "-c", f"until {is_open}; do sleep 0.1; done"]))
        yield
    finally:
        user.on(host, f"systemctl stop {unit}")
