"""A separate lab for a test, which can run alongside other labs."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from time import monotonic, sleep
from typing import Any

import boto3
from botocore import UNSIGNED
from botocore.config import Config

from lab.aws import inconsistency
from lab.aws.lagging_api import OBSERVER
from lab.kubernetes import addresses
from lab.machines.names import HOSTS, mark
from tests.e2e.harness.journals import check_lab

CHECKOUT = Path(__file__).resolve().parents[3]
REGION = "us-east-1"
SEED = inconsistency.seed() or "1"
"""The seed of the labs that are eventually consistent."""
OBSERVING = Config(user_agent_extra=OBSERVER)
"""For the tests' own clients, which see the true state of an inconsistent lab."""


def wait_for(condition: Callable[[], Any], what: str, seconds: float = 180.0, interval: float = 0.1) -> Any:
    """Poll until the condition returns a true value, and return it."""
    deadline = monotonic() + seconds
    while True:
        if result := condition():
            return result
        assert monotonic() < deadline, f"{what} did not come within {seconds} s"
        sleep(interval)


def traces(name: str) -> dict[str, list[Any]]:
    """What a lab of that name leaves on the machine outside its state directory."""
    label = f"label=lambdafs-lab={name}"
    return {
        "addresses": addresses.held(name),
        "clusters": _processes("environ", f"/lambdafs-lab/{name}/kubernetes/"),
        "containers": run(["podman", "ps", "-aq", "--filter", label]).stdout.split(),
        "host names": [line for line in HOSTS.read_text().splitlines() if line.endswith(mark(name))],
        "networks": run(["podman", "network", "ls", "-q", "--filter", label]).stdout.split(),
        "servers": [pid for pid in _processes("cmdline", "lab.server") if pid in _processes("cmdline", name)],
    }


def _processes(file: str, word: str) -> list[int]:
    """Ids of the processes whose file in /proc contains the word."""
    found = []
    for entry in Path("/proc").iterdir():
        if entry.name.isdigit():
            try:
                content = (entry / file).read_bytes()
            except OSError:
                continue
            if word.encode() in content:
                found.append(int(entry.name))
    return found


def run(command: list[str], **options: Any) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command, capture_output=True, text=True, stdin=subprocess.DEVNULL, timeout=300, check=False, **options
    )


@dataclass
class Lab:
    """A lab under test."""

    name: str
    subnet: str
    port: int
    state_root: Path

    @property
    def state_dir(self) -> Path:
        return self.state_root / "lambdafs-lab" / self.name

    @property
    def environment(self) -> dict[str, str]:
        unwanted = ("AWS_", "LAMBDAFS_LAB_", "KUBE")
        kept = {
            name: value
            for name, value in os.environ.items()
            if name == "LAMBDAFS_LAB_VM" or not name.startswith(unwanted)
        }
        return {
            **kept,
            "XDG_STATE_HOME": str(self.state_root),
            "CONTAINERS_CONF": str(self.state_dir / "containers.conf"),  # as left in a shell by an earlier lab
            "LAMBDAFS_LAB_NAT_SECONDS": "2",
            "LAMBDAFS_LAB_EKS_SECONDS": "1",
            "LAMBDAFS_LAB_ADDON_SECONDS": "0",
        }

    def command(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        command = [sys.executable, "-m", "lab", "--name", self.name, *arguments]
        return run(command, cwd=CHECKOUT, env=self.environment)

    def up(self) -> None:
        done = self.command("up", "--subnet", self.subnet, "--port", str(self.port))
        assert done.returncode == 0, done.stderr

    def status(self) -> dict[str, Any]:
        state: dict[str, Any] = json.loads(self.command("status", "--json").stdout)
        return state

    def client(self, service: str, *, signed: bool = True) -> Any:
        connect: Any = boto3.client
        return connect(
            service,
            region_name=REGION,
            endpoint_url=f"http://127.0.0.1:{self.port}",
            aws_access_key_id="any",
            aws_secret_access_key="any",  # noqa: S106 - the lab takes any
            config=Config(retries={"max_attempts": 1}, signature_version=None if signed else UNSIGNED),
        )

    def ssh(self, address: str, command: str, known_hosts: Path) -> subprocess.CompletedProcess[str]:
        return run(
            [
                "ssh",
                "-i",
                str(self.state_dir / "id_ed25519"),
                "-o",
                "BatchMode=yes",
                "-o",
                "StrictHostKeyChecking=yes",
                "-o",
                f"UserKnownHostsFile={known_hosts}",
                f"ubuntu@{address}",
                command,
            ]
        )


def known_hosts_of(ec2: Any, instance_id: str, address: str, file: Path) -> Path:
    """A known_hosts file from the console output, which boto3 returns decoded."""
    console = ec2.get_console_output(InstanceId=instance_id)["Output"]
    keys = console.partition("-----BEGIN SSH HOST KEY KEYS-----\n")[2].partition("-----END SSH HOST KEY KEYS-----")[0]
    assert "ssh-ed25519 " in keys
    file.write_text("".join(f"{address} {' '.join(line.split()[:2])}\n" for line in keys.splitlines()))
    return file


@contextmanager
def started(subnet: str, state_root: Path) -> Iterator[Lab]:
    """A running lab; checks its journals, and that it leaves nothing behind when it goes down."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    under_test = Lab(f"e2e-{os.getpid()}", subnet, port, state_root)
    try:
        under_test.up()
        yield under_test
        check_lab(under_test.state_dir)
    finally:
        done = under_test.command("down")
        assert done.returncode == 0, done.stderr
        left = traces(under_test.name)
        assert not any(left.values()), left
        assert list(under_test.state_root.iterdir()) == []
