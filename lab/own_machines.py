"""A researcher's own machines: containers like a testbed's hosts, and a Kubernetes cluster without a cloud.

SSH arrives on a control network, which has the default route. The lab's subnet is the LAN, which the cluster is on too.
The cluster has no load balancer unless its nodes are emulated, no StorageClass, and no label on its nodes.
"""

from __future__ import annotations

import ipaddress
import threading
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from pathlib import Path

from lab import lifecycle, preconditions
from lab.errors import LabError
from lab.hadoop.own_builds import JDK
from lab.kubernetes import addresses, nodes, packages
from lab.kubernetes.api import Api, path_of
from lab.kubernetes.control_plane import ControlPlane
from lab.kubernetes.kubelets import Kubelets
from lab.kubernetes.node_ports import NodePorts
from lab.kubernetes.pod_addresses import BlockAddresses
from lab.kubernetes.pods import Pods
from lab.kubernetes.reconciler import Part, Reconciler
from lab.machines import network, podman, routes, shared_home
from lab.node import mirror, software
from lab.node.containers import Containers
from lab.node.dns import Dns
from lab.report import Report
from lab.settings import LabSettings
from lab.software import image

USER = "alice"
"""The login on every machine. As on a testbed, its home is not in /home, and its group has another name."""
HOME = f"/users/{USER}"
PASSWORD = "testbed"  # noqa: S105
"""What sudo asks for. SSH accepts no password."""
SSH_PORT = 2222
JAVA_8 = "/usr/lib/jvm/temurin-8-jdk-amd64"
"""Installed on every machine, beside Debian's default Java."""
USER_ID = 2000
_BENCHMARKING = ipaddress.IPv4Network("198.18.0.0/15")
"""Not private, and nobody's on the internet (RFC 2544)."""
_AWAIT_BOOT = "until test -S /run/systemd/private; do :; done; systemctl is-system-running --wait >/dev/null"
_SET_UP = f"""
{_AWAIT_BOOT}
set -e
userdel --remove ubuntu
groupadd --gid {USER_ID} researchers
useradd --uid {USER_ID} --gid researchers --no-create-home --home-dir {HOME} --shell /bin/bash {USER}
echo {USER}:{PASSWORD} | chpasswd
echo '{USER} ALL=(ALL) ALL' > /etc/sudoers.d/90-lambdafs-lab
runuser --user {USER} -- cp --recursive /etc/skel/. {HOME}
mkdir {JAVA_8}
tar --extract --file /tmp/{JDK} --directory {JAVA_8} --strip-components=1 --no-same-owner
rm /tmp/{JDK}
# sshd itself opens the file with only the user's effective ID, which NFS accepts and FUSE does not
cat > /etc/ssh/sshd_config.d/testbed.conf <<END
Port {SSH_PORT}
AuthorizedKeysFile none
AuthorizedKeysCommand /usr/bin/cat %h/.ssh/authorized_keys
AuthorizedKeysCommandUser %u
END
systemctl restart ssh
"""
_INSTALL_MARIADB = """
set -e
apt-get update
DEBIAN_FRONTEND=noninteractive apt-get install --yes mariadb-server
systemctl start mariadb
"""
_FIRST_MACHINE, _CONTROL_PLANE, _FIRST_NODE = 11, 100, 101


@dataclass(frozen=True)
class Machines:
    """The machines of these `names`. They run the operating `systems` in turn, each a key of `SUITES`."""

    lab: LabSettings
    names: Sequence[str]
    systems: Sequence[str]

    @property
    def addresses(self) -> dict[str, str]:
        """On the LAN, by name."""
        return self._numbered(self.lab.network)

    @property
    def control_addresses(self) -> dict[str, str]:
        return self._numbered(control_network(self.lab))

    @property
    def ssh_config(self) -> Path:
        """Maps NAME.* to the control addresses. It does not set the port."""
        return self.lab.files.state_dir / "ssh_config"

    @property
    def known_hosts(self) -> Path:
        return self.lab.files.state_dir / "known_hosts"

    @property
    def kubeconfig(self) -> Path:
        return self.lab.files.state_dir / "kubeconfig"

    @property
    def bundle(self) -> Path:
        """The lab's software bundle without its JDK."""
        return self.lab.files.state_dir / "bundle"

    def container(self, name: str) -> str:
        """The name of a machine in podman."""
        return f"{self.lab.name}-{name}"

    def system(self, name: str) -> str:
        """The operating system of a machine."""
        return self.systems[self.names.index(name) % len(self.systems)]

    def with_spare(self, name: str, *volumes: str) -> Machines:
        """Start a further machine at the next addresses, and return all machines. `volumes` are in podman's format."""
        grown = replace(self, names=(*self.names, name))
        _start_machine(grown, name, volumes)
        if self.kubeconfig.exists():
            _masquerade_pods(grown, name)
        return grown

    def reboot(self, name: str) -> None:
        """Restart a machine, and wait until it has booted."""
        (hosts,) = podman.hosts_files(self.container(name))
        content = hosts.read_bytes()
        podman.restart(self.container(name))
        hosts.write_bytes(content)  # podman generates the file again
        _route_by_control_network(self.lab, self.container(name))
        podman.podman("exec", self.container(name), "sh", "-c", f"{_AWAIT_BOOT}; true")

    def _numbered(self, subnet: ipaddress.IPv4Network) -> dict[str, str]:
        return {name: str(subnet[_FIRST_MACHINE + index]) for index, name in enumerate(self.names)}


def control_network(lab: LabSettings) -> ipaddress.IPv4Network:
    """198.18.N.0/24 for the LAN 10.N.0.0/16, so that labs can run side by side."""
    blocks = list(_BENCHMARKING.subnets(new_prefix=24))
    return blocks[(int(lab.network.network_address) >> 16) % len(blocks)]


@contextmanager
def running(machines: Machines, report: Report, has_cluster: bool = True) -> Iterator[None]:
    """Run machines, and remove them afterwards. With `has_cluster`, also Kubernetes, and MariaDB on the first machine.

    Raises:
        LabError: a network is in use, a part did not start, or the cluster's emulation failed.
    """
    lab, names = machines.lab, machines.names
    _check_networks(lab)
    with ExitStack() as stack:
        stack.callback(lifecycle.down, lab.name, False, report)
        lab.files.state_dir.mkdir(parents=True, mode=0o700)
        _vm_image, kubernetes = lifecycle.prepare(lab, report)
        for system in machines.systems:
            image.ensure(system, report)
        _write_bundle(lab.files.hadoop_archives, machines.bundle)
        report("starting the machines")
        _prepare_machines(machines)
        for name in names:
            _start_machine(machines, name)
        if has_cluster:
            report(f"installing MariaDB on {names[0]}")
            podman.podman("exec", machines.container(names[0]), "sh", "-c", _INSTALL_MARIADB)
            machines.kubeconfig.symlink_to(stack.enter_context(_cluster(lab, kubernetes)).kubeconfig)
            for name in names:
                _masquerade_pods(machines, name)
        yield


def report_node_addresses(api: Api, subnet: ipaddress.IPv4Network) -> None:
    """Have each emulated node report one address, in this network. By default, k3s reports the control network's."""
    names = sorted(node["metadata"]["name"] for node in api.list_all(path_of("api/v1/nodes")))
    for index, name in enumerate(names):
        status = {"addresses": nodes.reported_addresses(name, str(subnet[_FIRST_NODE + index]))}
        api.patch(f"{path_of('api/v1/nodes', name=name)}/status", {"status": status})


def _check_networks(lab: LabSettings) -> None:
    preconditions.check_subnet(lab, None)
    if found := preconditions.overlaps(control_network(lab), preconditions.used_networks(None)):
        raise LabError(
            f"the control network {control_network(lab)} of lab subnet {lab.subnet} overlaps with {', '.join(found)}; "
            "expected a network that this machine does not use: choose another subnet"
        )


def _write_bundle(archives: Path, bundle: Path) -> None:
    bundle.mkdir()
    listed = (archives / "SHA256SUMS").read_text(encoding="ascii").splitlines(keepends=True)
    kept = {name: line for line in listed if (name := line.split()[1]) != JDK}
    for name in kept:
        (bundle / name).symlink_to(archives / name)
    (bundle / "SHA256SUMS").write_text("".join(kept.values()), encoding="ascii")


def _prepare_machines(machines: Machines) -> None:
    """Create what the machines share: both networks, the home, and the operator's SSH configuration."""
    lab, files = machines.lab, machines.lab.files
    subnet = control_network(lab)
    network.ensure(lab)
    podman.create_network(lab.name, network.network_name(f"{lab.name}.control"), str(subnet), str(subnet[1]))
    routes.fence(str(subnet))
    shared_home.mount(files, USER, USER_ID, files.operator_public_key.read_text(encoding="ascii"))
    shared = f"Host *\n    IdentityFile {files.operator_key}\n    UserKnownHostsFile {machines.known_hosts}\n"
    machines.ssh_config.write_text(shared, encoding="utf-8")


def _start_machine(machines: Machines, name: str, volumes: Sequence[str] = ()) -> None:
    lab, files, address = machines.lab, machines.lab.files, machines.control_addresses[name]
    lan, control = network.network_name(lab.name), network.network_name(f"{lab.name}.control")
    key = files.operator_public_key.read_text(encoding="ascii")
    mounted = (f"{shared_home.parent(files)}:{Path(HOME).parent}", *volumes)
    options = (*(f"--volume={volume}" for volume in mounted), podman.mac_option(address))
    vm_image = image.name(machines.system(name))
    new = podman.NewContainer(lab.name, control, vm_image, name, address, name, key, files.journals, options)
    podman.create(new)
    podman.start(new.name)
    podman.connect(new.name, lan, machines.addresses[name])
    _route_by_control_network(lab, new.name)
    for one in (lan, control):
        network.pin_address_of(one)
    podman.podman("cp", str((files.hadoop_archives / JDK).resolve()), f"{new.name}:/tmp/{JDK}")
    podman.podman("exec", new.name, "sh", "-c", _SET_UP)
    with machines.known_hosts.open("a", encoding="ascii") as known:
        known.writelines(f"[{address}]:{SSH_PORT} {line}\n" for line in podman.host_keys(new.name))
    with machines.ssh_config.open("a", encoding="utf-8") as config:
        config.write(f"Host {name}.*\n    HostName {address}\n")


def _route_by_control_network(lab: LabSettings, container: str) -> None:
    """Podman gives each network a default route."""
    podman.in_network_of(container, "ip", "route", "flush", "exact", "0.0.0.0/0")
    podman.in_network_of(container, "ip", "route", "add", "default", "via", str(control_network(lab)[1]))


def _masquerade_pods(machines: Machines, name: str) -> None:
    """Emulated pods are processes of this host. As real ones do, they reach a machine from the address of a node."""
    lab = machines.lab
    if not lab.has_real_nodes:
        device = podman.network_device(network.network_name(lab.name))
        routes.send_from(str(lab.network[_FIRST_NODE]), machines.addresses[name], device)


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
    kubelets = Kubelets(plane, api)
    parts = _real_nodes(lab, plane, api) if lab.has_real_nodes else _emulated_nodes(lab, plane, api, kubelets)
    reconciler = Reconciler("own", [plane, *parts], api.revision, lambda _subject, text: failures.append(text))
    reconciler.start()
    try:
        yield plane
    finally:
        reconciler.stop()
        kubelets.update({})  # they listen in this process, whose next lab may get the same addresses
    if failures:
        raise LabError(f"the emulation of the cluster failed: {failures[0]}")


def _emulated_nodes(lab: LabSettings, plane: ControlPlane, api: Api, kubelets: Kubelets) -> list[Part]:
    """Two nodes of different sizes."""
    sizes = {"kube1": "m5.xlarge", "kube2": "r5.2xlarge"}
    found = {name: str(lab.network[_FIRST_NODE + index]) for index, name in enumerate(sizes)}
    kubelets.update(found)
    # The emulated pods are in the first block, and the NameNodes of a real build in the last
    _machines, first, *_unused, last = lab.network.subnets(new_prefix=20)
    for (name, size), block in zip(sizes.items(), (first, last), strict=True):
        status = nodes.status(nodes.Node(name, name, "", found[name], "", "", size, "", "", (), ()), packages.VERSION)
        _join(api, name, status, block)
    return [Pods(lab.name, plane, api, BlockAddresses(first)), NodePorts(plane, api, list(found.values()))]


def _real_nodes(lab: LabSettings, plane: ControlPlane, api: Api) -> list[Part]:
    """One node, with the host's CPUs and memory."""
    addresses.hold(lab.name, lab.s3_address)
    images = mirror.Mirror((lab.s3_address, mirror.PORT), lab.files.images)
    threading.Thread(target=images.serve_forever, name="images", daemon=True).start()
    dns = Dns(plane, api)
    Containers(lab, plane).update({"kube1": str(lab.network[_FIRST_NODE])})
    _join(api, "kube1", {}, list(lab.network.subnets(new_prefix=20))[-1])  # Containers takes its blocks from there
    return [dns]


def _join(api: Api, name: str, status: dict[str, object], pods: ipaddress.IPv4Network) -> None:
    labels = {"kubernetes.io/hostname": name, "kubernetes.io/os": "linux"}
    api.create(
        path_of("api/v1/nodes"), {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": labels}}
    )
    api.patch(f"{path_of('api/v1/nodes', name=name)}/status", {"status": status})
    api.patch(
        path_of("api/v1/nodes", name=name), {"spec": {"taints": [], "podCIDR": str(pods), "podCIDRs": [str(pods)]}}
    )
