"""Starts and removes the containers of real nodes."""

from __future__ import annotations

import ipaddress
import re
import socket
from collections.abc import Mapping
from pathlib import Path
from time import monotonic, sleep

from lab.errors import LabError
from lab.files import exclusive
from lab.kubernetes.control_plane import POLL_SECONDS, READY_SECONDS, ControlPlane
from lab.kubernetes.nodes import KUBELET_PORT
from lab.machines import network, podman
from lab.node import configuration, dns, mirror, software
from lab.settings import LabSettings

_LABEL = "lambdafs-lab.node"
_PODS_LABEL = "lambdafs-lab.pods"
_LAB_GIB = 6
_NODE_GIB = 1
_MOST_NODES = 15


def check_memory(gib: int = _LAB_GIB, meminfo: Path = Path("/proc/meminfo")) -> None:
    """Raise LabError unless that much memory is available; by default what OpenWhisk needs."""
    (kib,) = re.findall(r"MemAvailable:\s*(\d+)", meminfo.read_text(encoding="ascii"))
    if (available := int(kib) / 2**20) < gib:
        raise LabError(
            f"{available:.1f} GiB of memory are available, expected {gib} GiB for real nodes; free some, "
            "or start the lab without LAMBDAFS_LAB_NODES"
        )


def remove_all(lab: str) -> None:
    """Remove every node of a lab."""
    podman.remove(*_listed(lab, "{{.ID}}"))


def _listed(lab: str, template: str) -> list[str]:
    return podman.podman("ps", "--all", f"--filter=label={_LABEL}={lab}", f"--format={template}").split()


class Containers:
    """One container for each node of a cluster."""

    def __init__(self, lab: LabSettings, plane: ControlPlane) -> None:
        self._lab = lab
        self._plane = plane
        self._started: set[str] = set()

    def update(self, nodes: Mapping[str, str]) -> None:
        """Run these nodes, given by name with their addresses.

        Raises:
            LabError: a node did not start.
        """
        podman.remove(*map(self._container, self._started - set(nodes)))
        self._started &= set(nodes)
        for name in set(nodes) - self._started:
            check_memory(_NODE_GIB)
            try:
                # Clusters of one lab share the blocks for pods
                with exclusive(self._lab.files.clusters):
                    self._start(name, nodes[name], self._free_block())
                self._wait(name, nodes[name])
            except LabError:
                podman.remove(self._container(name))
                raise
            self._started.add(name)

    def _container(self, node: str) -> str:
        return f"{self._lab.name}-{node}"

    def _free_block(self) -> ipaddress.IPv4Network:
        """Addresses for a node's pods, from the end of the lab's network, which the default subnets leave free."""
        used = _listed(self._lab.name, f'{{{{index .Labels "{_PODS_LABEL}"}}}}')
        for block in list(self._lab.network.subnets(new_prefix=24))[-_MOST_NODES - 1 : -1]:
            if str(block) not in used:
                return block
        raise LabError(
            f"the lab has addresses for {len(used)} real nodes, and more were requested; lower "
            "lambdafs_eks_core_count and lambdafs_eks_invoker_count"
        )

    def _start(self, name: str, address: str, pods: ipaddress.IPv4Network) -> None:
        lab, plane = self._lab, self._plane
        own = plane.directory / "nodes" / name
        for file, text in configuration.files(plane, str(pods), f"http://{lab.s3_address}:{mirror.PORT}").items():
            (own / file).parent.mkdir(parents=True, exist_ok=True)
            (own / file).write_text(text, encoding="utf-8")
        mounts = (
            f"{own}:/node:ro",
            f"{Path(__file__).with_name('start.sh')}:/start.sh:ro",
            f"{software.programs()}:/programs:ro",
            f"{dns.directory(plane)}:/names:ro",
            f"{plane.directory}:{plane.directory}",
            # The root is an overlay, on which containerd cannot create its own
            *("/var/lib/containerd", "/var/lib/kubelet", "/var/log"),
        )
        podman.podman(
            *("run", "--detach", "--privileged", "--cgroupns=private", "--pids-limit=-1", "--cpu-shares=4096"),
            *(f"--name={self._container(name)}", f"--hostname={name}", f"--env=KUBECONFIG={plane.kubeconfig}"),
            *(f"--network={network.network_name(lab.name)}", f"--ip={address}"),
            *(f"--label={_LABEL}={lab.name}", f"--label={_PODS_LABEL}={pods}"),
            *(f"--volume={mount}" for mount in mounts),
            *("--rootfs", f"{software.root()}:O"),
            *("bash", "/start.sh", address, str(pods), plane.service_range, dns.resolver(plane)),
        )
        network.pin_address(lab.name)

    def _wait(self, name: str, address: str) -> None:
        """Wait until the kubelet listens."""
        container, deadline = self._container(name), monotonic() + READY_SECONDS
        while monotonic() < deadline and "true" in podman.podman("inspect", "--format={{.State.Running}}", container):
            try:
                socket.create_connection((address, KUBELET_PORT), 1).close()
            except OSError:
                sleep(POLL_SECONDS)
            else:
                return
        raise LabError(f"the kubelet of {name} did not start; its last lines:\n{podman.last_lines(container, 10)}")
