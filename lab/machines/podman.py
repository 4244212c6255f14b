"""All of the lab's calls to podman."""

from __future__ import annotations

import ipaddress
import json
import os
import subprocess
import tempfile
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import IO, Any

from lab.commands import output, require_success
from lab.errors import LabError

LAB_LABEL = "lambdafs-lab"
INSTANCE_LABEL = "lambdafs-lab.instance"
ADDRESS_LABEL = "lambdafs-lab.address"
TIMEOUT_SECONDS = 180
STOP_SECONDS = 240
VM_USER_ID = 1000


@dataclass(frozen=True)
class Container:
    """One of a lab's containers: its EC2 instance, address, and podman state."""

    name: str
    instance_id: str
    address: str
    state: str

    @property
    def is_running(self) -> bool:
        return self.state == "running"


@dataclass(frozen=True)
class NewContainer:
    """The parameters of a new container."""

    lab: str
    network: str
    image: str
    instance_id: str
    address: str
    hostname: str
    authorized_key: str
    journals: Path
    options: tuple[str, ...] = ()

    @property
    def name(self) -> str:
        return f"{self.lab}-{self.instance_id}"


def podman(*arguments: str) -> str:
    """Run podman and return its standard output.

    Raises:
        LabError: podman is missing, took too long or failed.
    """
    command, *others = arguments
    if command in ("create", "run"):
        arguments = (command, *_cpu_weight_options(), *others)
    return _run(arguments).stdout


@cache
def _cpu_weight_options() -> tuple[str, ...]:
    """The options that give each new container the CPU weight of one host process.

    Without systemd podman puts all containers into one cgroup, and they share what a single process would get.
    """
    manager = _run(("info", "--format", "{{.Host.CgroupManager}}")).stdout.strip()
    return ("--cgroup-parent=/",) if manager == "cgroupfs" else ()


def last_lines(container: str, number: int) -> str:
    """The last lines of a container's log; podman separates standard error from standard output.

    Raises:
        LabError: see `podman`.
    """
    done = _run(("logs", "--tail", str(number), container))
    return "\n".join(text.strip() for text in (done.stdout, done.stderr) if text.strip())


def _run(arguments: tuple[str, ...], stdin: IO[bytes] | None = None) -> subprocess.CompletedProcess[str]:
    command = ["podman", *arguments]
    shown = " ".join(command[:3])
    try:
        done = subprocess.run(
            command,
            stdin=stdin or subprocess.DEVNULL,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=TIMEOUT_SECONDS,
            check=False,
        )
    except FileNotFoundError as error:
        raise LabError("podman was not found in PATH; run `apt-get install podman runc`") from error
    except subprocess.TimeoutExpired as error:
        raise LabError(
            f"`{shown}` did not finish within {TIMEOUT_SECONDS} s; check the machine's load, then run again"
        ) from error
    require_success(done, shown)
    return done


def image_exists(image: str) -> bool:
    """Whether podman's store has an image of that name and tag."""
    return any(
        image in (entry.get("Names") or []) for entry in json.loads(podman("images", "--format", "json") or "[]")
    )


def import_image(tar: Path, image: str) -> None:
    """Import a root file system as an image."""
    podman("import", "--quiet", "--change", 'CMD=["/sbin/init"]', str(tar), image)


def remove_images(repository: str) -> None:
    """Remove all images of a repository; fails if a container still uses one."""
    for entry in json.loads(podman("images", "--format", "json") or "[]"):
        for name in entry.get("Names") or []:
            if name.startswith(f"{repository}:"):
                podman("rmi", name)


def parse_containers(listing: list[dict[str, Any]]) -> list[Container]:
    """Parse the lab's containers from `podman ps --all --format json`."""
    return [
        Container(
            name=entry["Names"][0],
            instance_id=(entry.get("Labels") or {}).get(INSTANCE_LABEL, ""),
            address=(entry.get("Labels") or {}).get(ADDRESS_LABEL, ""),
            state=entry["State"],
        )
        for entry in listing
    ]


def containers(lab: str) -> list[Container]:
    """All containers of one lab, running or not."""
    listing = podman("ps", "--all", "--format", "json", "--filter", f"label={LAB_LABEL}={lab}")
    return parse_containers(json.loads(listing or "[]"))


def create_command(new: NewContainer) -> list[str]:
    """The arguments of `podman create` for a VM-like container."""
    return [
        "create",
        f"--name={new.name}",
        f"--hostname={new.hostname}",
        f"--network={new.network}",
        f"--ip={new.address}",
        f"--label={LAB_LABEL}={new.lab}",
        f"--label={INSTANCE_LABEL}={new.instance_id}",
        f"--label={ADDRESS_LABEL}={new.address}",
        "--systemd=always",
        f"--volume={new.journals}:/var/log/journal",  # instead of podman's tmpfs, which a stop would empty
        *new.options,
        "--cap-add=IPC_LOCK",
        "--cap-add=NET_ADMIN",  # root in a VM may change its routing
        "--cap-add=SYS_PTRACE",  # root in a VM must see the open files of every process, as needrestart does
        "--pull=never",
        f"--stop-timeout={STOP_SECONDS}",
        new.image,
        "/sbin/init",
    ]


def create(new: NewContainer) -> None:
    """Create a container that is not yet started, with the operator's key for user `ubuntu` in place."""
    new.journals.mkdir(exist_ok=True)
    podman(*create_command(new))
    files = {".ssh/authorized_keys": new.authorized_key, ".bashrc": os.environ.get("LAMBDAFS_LAB_BASHRC", "")}
    for name in filter(files.get, files):
        with tempfile.NamedTemporaryFile("w", encoding="utf-8", prefix="lambdafs-lab-") as file:
            print(files[name].strip(), file=file, flush=True)
            os.chown(file.name, VM_USER_ID, VM_USER_ID)
            podman("cp", "--archive=false", file.name, f"{new.name}:/home/ubuntu/{name}")


def unpack(tar: Path, name: str) -> None:
    """Unpack an archive over a container's root directory, with the owners that it names."""
    with tar.open("rb") as stream:
        _run(("cp", "--archive=false", "-", f"{name}:/"), stream)


def start(name: str) -> None:
    """Start a container."""
    podman("start", name)


def connect(name: str, network: str, address: str) -> None:
    """Attach a container to a further network. This needs podman 4."""
    podman("network", "connect", f"--ip={address}", mac_option(address), network, name)


def mac_option(address: str) -> str:
    """The option for a MAC address that a restart keeps. Neighbors would send to the former one for up to a minute."""
    return f"--mac-address=02:00:{ipaddress.IPv4Address(address).packed.hex(':')}"


def in_network_of(name: str, *command: str) -> str:
    """Run a program of this machine in the network namespace of a container."""
    process = podman("inspect", "--format={{.State.Pid}}", name).strip()
    return output("nsenter", f"--target={process}", "--net", *command)


def stop(name: str) -> None:
    """Shut down a container's systemd; it is killed after STOP_SECONDS."""
    podman("stop", name)


def restart(name: str) -> None:
    """Stop and start a container."""
    podman("restart", name)


def remove(*names: str) -> None:
    """Remove containers, running or not; ignores those that no longer exist."""
    if names:
        with suppress(LabError):  # only saves `rm` the wait, and fails for containers whose removal was interrupted
            podman("stop", "--ignore", "--time=0", *names)
        podman("rm", "--force", "--ignore", "--volumes", *names)


def hosts_files(*names: str) -> list[Path]:
    """The host paths of the files that running containers see as /etc/hosts."""
    return [Path(line) for line in podman("inspect", "--format", "{{.HostsPath}}", *names).splitlines()]


def host_keys(name: str) -> list[str]:
    """The public SSH host keys of a running container, one OpenSSH line each."""
    keys = podman("exec", name, "sh", "-c", "cat /etc/ssh/ssh_host_*_key.pub")
    return [line for line in keys.splitlines() if line]


def networks(lab: str) -> list[str]:
    """Names of the networks that carry the lab's label."""
    listing = json.loads(podman("network", "ls", "--format", "json", "--filter", f"label={LAB_LABEL}={lab}") or "[]")
    return [entry.get("name") or entry["Name"] for entry in listing]


def network_subnets(network: str) -> list[str]:
    """The subnets (CIDR) of a network."""
    return subnets_of(_inspect_network(network))


def network_device(network: str) -> str:
    """The bridge device of a network."""
    return device_of(_inspect_network(network))


def subnets_of(described: dict[str, Any]) -> list[str]:
    """The subnets in the output of `podman network inspect`, of podman 3 (CNI's own form) or later."""
    if "plugins" in described:
        ranges = _bridge_of(described)["ipam"]["ranges"]
        return [entry["subnet"] for alternatives in ranges for entry in alternatives]
    return [entry["subnet"] for entry in described.get("subnets") or []]


def device_of(described: dict[str, Any]) -> str:
    """The bridge device in the output of `podman network inspect`, of podman 3 (CNI's own form) or later."""
    return str(_bridge_of(described)["bridge"] if "plugins" in described else described["network_interface"])


def _bridge_of(described: dict[str, Any]) -> dict[str, Any]:
    plugins: list[dict[str, Any]] = described["plugins"]
    return next(plugin for plugin in plugins if plugin["type"] == "bridge")


def _inspect_network(network: str) -> dict[str, Any]:
    """The output of `podman network inspect` for one network."""
    described: dict[str, Any] = json.loads(podman("network", "inspect", network))[0]
    return described


def create_network(lab: str, network: str, subnet: str, gateway: str) -> None:
    """Create a bridge network without podman's own name server."""
    podman(
        "network",
        "create",
        "--driver=bridge",
        "--disable-dns",
        f"--label={LAB_LABEL}={lab}",
        f"--subnet={subnet}",
        f"--gateway={gateway}",
        network,
    )


def remove_network(network: str) -> None:
    """Remove a network and containers that still use it."""
    podman("network", "rm", "--force", network)
