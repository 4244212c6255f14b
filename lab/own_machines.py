"""A researcher's own machines: plain containers, and a Kubernetes cluster without a cloud. No AWS API runs.

The cluster has no load balancer unless its nodes are emulated, no StorageClass, and no label on its nodes.
"""

from __future__ import annotations

import threading
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from lab import lifecycle, network, podman
from lab.errors import LabError
from lab.kubernetes import addresses, nodes, packages
from lab.kubernetes.api import Api, path_of
from lab.kubernetes.control_plane import ControlPlane
from lab.kubernetes.kubelets import Kubelets
from lab.kubernetes.node_ports import NodePorts
from lab.kubernetes.pod_addresses import BlockAddresses
from lab.kubernetes.pods import Pods
from lab.kubernetes.reconciler import Part, Reconciler
from lab.node import mirror, software
from lab.node.containers import Containers
from lab.node.dns import Dns
from lab.report import Report
from lab.settings import LabSettings

USER = "alice"
"""The login on every machine. As on a testbed, its home is not in /home, and its group has another name."""
_ADD_USER = f"""
systemctl is-system-running --wait >/dev/null
groupadd researchers
useradd --gid researchers --create-home --home-dir /users/{USER} --shell /bin/bash {USER}
mv /home/ubuntu/.ssh /users/{USER}/
chown -R {USER}:researchers /users/{USER}
userdel --remove ubuntu
sed -i s/^ubuntu/{USER}/ /etc/sudoers.d/90-lambdafs-lab
"""
_FIRST_MACHINE, _CONTROL_PLANE, _FIRST_NODE = 11, 100, 101


@dataclass(frozen=True)
class Machines:
    """The `addresses` of the machines by name, an OpenSSH configuration for them, and the cluster's kubeconfig."""

    lab: LabSettings
    addresses: dict[str, str]
    ssh_config: Path
    kubeconfig: Path

    def container(self, name: str) -> str:
        """The name of a machine in podman."""
        return f"{self.lab.name}-{name}"


@contextmanager
def running(lab: LabSettings, names: Sequence[str], report: Report) -> Iterator[Machines]:
    """Run machines of these names and a cluster, and remove them afterwards.

    Raises:
        LabError: a part did not start, or the cluster's emulation failed.
    """
    with ExitStack() as stack:
        stack.callback(lifecycle.down, lab.name, False, report)
        lab.files.state_dir.mkdir(parents=True, mode=0o700)
        vm_image, kubernetes = lifecycle.prepare(lab, report)
        network.ensure(lab)
        machines = {name: str(lab.network[_FIRST_MACHINE + index]) for index, name in enumerate(names)}
        ssh_config = _start_machines(lab, machines, vm_image)
        plane = stack.enter_context(_cluster(lab, kubernetes))
        yield Machines(lab, machines, ssh_config, plane.kubeconfig)


def _start_machines(lab: LabSettings, machines: dict[str, str], vm_image: str) -> Path:
    files = lab.files
    known_hosts, config = files.state_dir / "known_hosts", files.state_dir / "ssh_config"
    key = files.operator_public_key.read_text(encoding="ascii")
    known, hosts = [], []
    for name, address in machines.items():
        new = podman.NewContainer(
            lab.name, network.network_name(lab.name), vm_image, name, address, name, key, files.journals
        )
        podman.create(new)
        podman.start(new.name)
        network.pin_address(lab.name)
        podman.podman("exec", new.name, "sh", "-c", f"until test -S /run/systemd/private; do :; done; {_ADD_USER}")
        known += [f"{address} {line}\n" for line in podman.host_keys(new.name)]
        hosts.append(f"Host {name}.*\n    HostName {address}\n")
    known_hosts.write_text("".join(known), encoding="ascii")
    shared = f"Host *\n    IdentityFile {files.operator_key}\n    UserKnownHostsFile {known_hosts}\n"
    config.write_text("".join([*hosts, shared]), encoding="utf-8")
    return config


@contextmanager
def _cluster(lab: LabSettings, programs: Path) -> Iterator[ControlPlane]:
    plane = ControlPlane(
        lab=lab.name,
        programs=programs,
        directory=lab.files.clusters / "own",
        address=str(lab.network[_CONTROL_PLANE]),
        service_range="172.20.0.0/16",
        authenticator="http://127.0.0.1:9/",  # only for tokens, and the kubeconfig has a certificate
        issuer="https://kubernetes.default.svc",
        scheduler=software.programs() / "kube-scheduler" if lab.has_real_nodes else None,
    )
    api = Api(plane.endpoint, plane.files)
    plane.start(threading.Event().wait, api)
    failures: list[str] = []
    parts = _real_nodes(lab, plane, api) if lab.has_real_nodes else _emulated_nodes(lab, plane, api)
    reconciler = Reconciler("own", [plane, *parts], api.revision, lambda _subject, text: failures.append(text))
    reconciler.start()
    try:
        yield plane
    finally:
        reconciler.stop()
    if failures:
        raise LabError(f"the emulation of the cluster failed: {failures[0]}")


def _emulated_nodes(lab: LabSettings, plane: ControlPlane, api: Api) -> list[Part]:
    """Two nodes of different sizes."""
    sizes = {"kube1": "m5.xlarge", "kube2": "r5.2xlarge"}
    found = {name: str(lab.network[_FIRST_NODE + index]) for index, name in enumerate(sizes)}
    Kubelets(plane, api).update(found)
    for name, size in sizes.items():
        status = nodes.status(nodes.Node(name, name, "", found[name], "", "", size, "", "", (), ()), packages.VERSION)
        _join(api, name, status)
    pods = BlockAddresses(list(lab.network.subnets(new_prefix=20))[1])
    return [Pods(lab.name, plane, api, pods), NodePorts(plane, api, list(found.values()))]


def _real_nodes(lab: LabSettings, plane: ControlPlane, api: Api) -> list[Part]:
    """One node, with the host's CPUs and memory."""
    addresses.hold(lab.name, lab.s3_address)
    images = mirror.Mirror((lab.s3_address, mirror.PORT), lab.files.images)
    threading.Thread(target=images.serve_forever, name="images", daemon=True).start()
    dns = Dns(plane, api)
    Containers(lab, plane).update({"kube1": str(lab.network[_FIRST_NODE])})
    _join(api, "kube1", {})
    return [dns]


def _join(api: Api, name: str, status: dict[str, object]) -> None:
    labels = {"kubernetes.io/hostname": name, "kubernetes.io/os": "linux"}
    api.create(
        path_of("api/v1/nodes"), {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": labels}}
    )
    api.patch(f"{path_of('api/v1/nodes', name=name)}/status", {"status": status})
    api.patch(path_of("api/v1/nodes", name=name), {"spec": {"taints": []}})
