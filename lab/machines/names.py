"""Host names of the lab's load balancers, in the hosts files of this machine and of the VMs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

from lab.errors import LabError
from lab.files import exclusive
from lab.machines import podman
from lab.settings import state_root

HOSTS = Path("/etc/hosts")


def mark(lab: str) -> str:
    """The comment at the end of each of a lab's lines."""
    return f"# lambdafs-lab {lab}"


def with_names(text: str, lab: str, names: Mapping[str, str]) -> str:
    """The text of a hosts file in which the lab's entries are replaced by these names.

    Args:
        names: host name → IPv4 address.
    """
    kept = [line for line in text.splitlines() if not line.endswith(mark(lab))]
    added = [f"{address} {name} {mark(lab)}" for name, address in sorted(names.items())]
    return "\n".join([*kept, *added]) + "\n"


def publish(lab: str, names: Mapping[str, str]) -> None:
    """Set the lab's entries in the hosts files of this machine and of the running VMs."""
    write(lab, names)
    vms = _running(lab)
    while vms:
        try:
            write_to_vms(vms, lab, names)
        except LabError:
            # Ignore a VM that has stopped in the meantime
            left = _running(lab)
            if left == vms:
                raise
            vms = left
        else:
            return


def _running(lab: str) -> list[str]:
    """The containers of the running VMs."""
    return [container.name for container in podman.containers(lab) if container.is_running]


def write(lab: str, names: Mapping[str, str]) -> None:
    """Set the lab's entries in this machine's hosts file."""
    with exclusive(state_root()):
        _write(HOSTS, lab, names)


def write_to_vms(containers: Sequence[str], lab: str, names: Mapping[str, str]) -> None:
    """Set the lab's entries in the hosts files of running VMs.

    Raises:
        LabError: a VM's file cannot be written, for example because it has stopped.
    """
    for path in podman.hosts_files(*containers):
        try:
            _write(path, lab, names)
        except OSError as error:
            raise LabError(f"the hosts file of a VM cannot be written: {error}; expected a VM that runs") from error


def _write(path: Path, lab: str, names: Mapping[str, str]) -> None:
    text = path.read_text(encoding="utf-8")
    wanted = with_names(text, lab, names)
    if wanted != text:
        # written in place: in a container, the file is a mount and cannot be replaced
        path.write_text(wanted, encoding="utf-8")
