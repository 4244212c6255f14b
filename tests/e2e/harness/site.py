"""A lab with the playbooks beside it: runs them as a user would, and reads what they left."""

from __future__ import annotations

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from time import sleep
from typing import Any

import boto3
import psutil

from lab.aws.api import LIMITED_KEY
from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.journals import check_lab, failing
from tests.e2e.harness.lab_under_test import OBSERVING, wait_for
from tests.e2e.harness.leaks import Recording
from tests.e2e.harness.result import Result, Task
from tests.e2e.harness.shell import as_typed, extra_vars, run
from tests.e2e.harness.subnets import free_subnet

CHECKOUT = Path(__file__).resolve().parents[3]
CLUSTER = "lambdafs"
ONLY_ZOOKEEPER = (
    "lambdafs_ndb_mgmd_count=0",
    "lambdafs_ndb_datanode_count=0",
    "lambdafs_driver_hopsfs_count=0",
    "lambdafs_eks=false",
)
"""Settings that skip the tiers which a test does not need."""
COMPLETE = ("lambdafs_size=trial", "lambdafs_eks_core_count=1")
"""Settings of a small deployment that has every tier."""
COMPLETE_DEPLOYMENTS = 4
"""The NameNode deployments of that size."""
QUICK_CHECKPOINTS = "ndb_mgmd_time_between_global_checkpoints=200"
"""NDB starts and stops sooner. A test that stops all of NDB and looks for lost writes needs the default."""
SHORT_DRAIN = "lambdafs_instance_timeout=200"
"""A stop waits a fifth of this for the last EKS node, which cannot be drained."""


def program(name: str) -> str:
    """Path of a program of the environment that runs the tests."""
    return str(Path(sys.executable).with_name(name))


def free_port() -> int:
    """A port of loopback that nothing listens on."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port: int = probe.getsockname()[1]
    return port


def kill_tree(pid: int) -> None:
    """SIGKILL a process and its descendants, whose workers have sessions of their own."""
    process = psutil.Process(pid)
    for one in [process, *process.children(recursive=True)]:
        with suppress(psutil.NoSuchProcess):
            one.kill()


def interrupt(pid: int) -> None:
    """Press Ctrl-C while Ansible waits for a task.

    Python discards a KeyboardInterrupt in the hooks of a fork or an import, which run when a task starts.
    """
    process = psutil.Process(pid)
    wait_for(lambda: process.children() and process.status() == psutil.STATUS_SLEEPING, "a running task")
    process.send_signal(signal.SIGINT)


@dataclass
class Site:
    """One lab, and playbooks run against it."""

    name: str
    subnet: str
    port: int
    state_root: Path
    settings: tuple[str, ...] = ()
    checkout: Path = CHECKOUT
    environment: dict[str, str] = field(default_factory=dict)
    lab_variables: Mapping[str, str] = field(default_factory=dict)
    """Without their prefix LAMBDAFS_LAB_."""
    ansible_playbook: str = program("ansible-playbook")
    cluster: str = CLUSTER
    recording: Recording | None = None

    @property
    def state(self) -> Path:
        """The deployment's state directory."""
        return Path(self.environment["LAMBDAFS_LAB_STATE"], "cluster", self.cluster)

    @property
    def key(self) -> Path:
        """The operator's SSH key."""
        return Path(self.environment["LAMBDAFS_LAB_STATE"], "id_ed25519")

    def address(self, host: str) -> str:
        """The address in the lab's subnet that ends with these two numbers, such as `8.200`."""
        return f"{self.subnet.removesuffix('0.0/16')}{host}"

    def lab(self, *arguments: str) -> str:
        """Run a command of the lab and return what it printed."""
        kept = {
            name: value
            for name, value in os.environ.items()
            if name == "LAMBDAFS_LAB_VM" or not name.startswith(("AWS_", "LAMBDAFS_"))
        }
        done = subprocess.run(
            [sys.executable, "-m", "lab", "--name", self.name, *arguments],
            cwd=CHECKOUT,
            env=kept
            | {"XDG_STATE_HOME": str(self.state_root)}
            | {f"LAMBDAFS_LAB_{name}": value for name, value in self.lab_variables.items()},
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def requests(self) -> list[dict[str, Any]]:
        """The AWS requests since the last `calls --reset`."""
        log = Path(self.environment["LAMBDAFS_LAB_STATE"], "api.jsonl").read_text(encoding="utf-8")
        return [json.loads(line) for line in log.splitlines()]

    def up(self) -> None:
        """Start the lab and take over its variables."""
        self.lab("up", "--subnet", self.subnet, "--port", str(self.port))
        shown = subprocess.run(
            ["bash", "-c", f"{self.lab('env')}\nenv -0"], capture_output=True, text=True, check=True
        ).stdout
        self.environment = dict(line.split("=", 1) for line in shown.split("\0") if line)
        self.environment["ANSIBLE_CONFIG"] = str(CHECKOUT / "ansible.cfg")
        self.environment["PATH"] += f"{os.pathsep}{Path(self.ansible_playbook).parent}"
        self.environment["ANSIBLE_STDOUT_CALLBACK"] = "default"  # every task, also those that change nothing
        self.environment["LAMBDAFS_CLUSTER_NAME"] = CLUSTER

    def command(self, playbook: str, *arguments: str) -> list[str]:
        """The command line of a playbook with this site's settings."""
        return [self.ansible_playbook, playbook, *extra_vars(*self.settings), *arguments]

    def play(self, playbook: str, *arguments: str, environment: Mapping[str, str] | None = None) -> Result:
        """Run a playbook to its end, as an operator who has the shipped IAM policy and nothing else."""
        return self._run(self.command(playbook, *arguments), environment)

    def shell(self, command: str, *arguments: str, environment: Mapping[str, str] | None = None) -> Result:
        """The same for a command as it is typed. `arguments` can scale its numbers down, or add what the lab needs."""
        return self._run(as_typed(command, extra_vars(*self.settings), arguments), environment)

    def _run(self, command: list[str], environment: Mapping[str, str] | None) -> Result:
        operator = {"AWS_ACCESS_KEY_ID": LIMITED_KEY}
        # A data node exits if its peer and the arbitrator are terminated first
        with failing("ndb-datanode") if "confirm_teardown=" in " ".join(command) else nullcontext():
            return run(command, self.checkout, self.environment | operator | dict(environment or {}))

    def play_until_task(
        self, playbook: str, number: int, delay: float, *arguments: str, task: Task | None = None
    ) -> bool:
        """Run a playbook and SIGKILL it, with all it started, `delay` seconds into its task of this number.

        With `task`, only that task is counted. Returns whether it got that far.
        """
        with subprocess.Popen(
            self.command(playbook, *arguments),
            cwd=self.checkout,
            env=self.environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            stdin=subprocess.DEVNULL,
            text=True,
        ) as running:
            assert running.stdout is not None
            begun = 0
            for line in running.stdout:
                begun += task.starts_in(line) if task else line.startswith("TASK [")
                if begun == number:
                    sleep(delay)
                    kill_tree(running.pid)
                    return True
        return False

    def of_checkout(self, checkout: Path) -> Site:
        """The same lab, used from another checkout, whose settings hold."""
        own = {"ANSIBLE_CONFIG": checkout / "ansible.cfg", "ANSIBLE_INVENTORY": checkout / "inventory" / "lab"}
        environment = self.environment | {name: str(path) for name, path in own.items()}
        return replace(self, checkout=checkout, environment=environment)

    def client(self, service: str, region: str = "us-east-1") -> Any:
        """A boto3 client of the lab's API."""
        connect: Any = boto3.client
        return connect(
            service,
            region_name=region,
            endpoint_url=self.environment["AWS_ENDPOINT_URL"],
            aws_access_key_id=self.environment["AWS_ACCESS_KEY_ID"],
            aws_secret_access_key=self.environment["AWS_SECRET_ACCESS_KEY"],
            config=OBSERVING,
        )

    def instance(self, name: str, region: str = "us-east-1") -> tuple[str, str]:
        """Id and address of the running instance of this name."""
        filters = [{"Name": "tag:Name", "Values": [name]}, {"Name": "instance-state-name", "Values": ["running"]}]
        (reservation,) = self.client("ec2", region).describe_instances(Filters=filters)["Reservations"]
        (found,) = reservation["Instances"]
        return found["InstanceId"], found["PrivateIpAddress"]

    def ssh(self, instance: tuple[str, str], command: str) -> str:
        """What a command prints on a VM; its host key is the pinned one."""
        options = {
            "BatchMode": "yes",
            "HostKeyAlias": instance[0],
            "StrictHostKeyChecking": "yes",
            "UserKnownHostsFile": str(self.state / "known_hosts"),
        }
        given = [part for name, value in options.items() for part in ("-o", f"{name}={value}")]
        argv = ["ssh", "-i", str(self.key), *given, f"ubuntu@{instance[1]}", command]
        try:
            return subprocess.run(argv, capture_output=True, text=True, check=True).stdout
        except subprocess.CalledProcessError as error:
            error.add_note(error.stderr)
            raise

    def report(self, *arguments: str) -> dict[str, Any]:
        """What status.yml reports; `report.html` is the same for a browser."""
        file = self.state_root / "report.json"
        files = ("-e", f"status_file={file}", "-e", f"status_html={file.with_suffix('.html')}")
        self.play("playbooks/status.yml", "-e", "status_format=json", *files, *arguments).succeeded()
        found: dict[str, Any] = json.loads(file.read_text(encoding="utf-8"))
        return found


@contextmanager
def running_site(name: str, root: Path, *settings: str, ndb: bool = True, **lab_variables: str) -> Iterator[Site]:
    """A site with its own copy of the checkout. At the end its journals are checked, and its lab is removed."""
    with free_subnet() as subnet:
        site = Site(f"{name}-{os.getpid()}", subnet, free_port(), root, settings, lab_variables=lab_variables)
        try:
            if ndb:
                site.lab("ndb-archive")  # before the lab, whose environment names the archive
            site.up()
            yield site.of_checkout(copy_checkout(root / "checkout"))
            check_lab(site.key.parent)
        finally:
            site.lab("down")
            for directory in ("lambdafs-lab", "checkout"):
                shutil.rmtree(root / directory, ignore_errors=True)
