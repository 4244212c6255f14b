"""A researcher who adapts examples/own_machines.yml to four machines, and follows docs/own_machines.md."""

from __future__ import annotations

import json
import os
import re
import select
import shlex
import shutil
import socket
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import reduce
from pathlib import Path
from unittest.mock import patch

import yaml

from lab import own_machines
from lab.kubernetes import packages
from lab.machines import podman
from lab.settings import EMULATED, SUITES, LabSettings
from lab.software import ndb_archive
from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.journals import check_lab
from tests.e2e.harness.result import Result
from tests.e2e.harness.shell import as_typed, run
from tests.e2e.harness.site import free_port
from tests.e2e.harness.subnets import free_subnet
from tests.repository import ROOT

PAGE = (ROOT / "docs/own_machines.md").read_text(encoding="utf-8")
HOSTS = ("node1", "node2", "node3", "node4")
_GROUPS = {
    "zookeeper": ("node1", "node2", "node3"),
    "client_lambdafs": ("node4",),
    "driver_hopsfs": ("node2",),
    "client_hopsfs": ("node3",),
    "namenode_hopsfs": ("node2", "node3"),
}
"""Unlike in the example, every host has several tiers or is a client."""
INVENTORY = "inventory/own"
SQL_PORT = 3307
"""MariaDB has the default."""
_FORCED_BY_ONE_MACHINE = ("zookeeper_", "ndb_sql_", "ndb_mgmd_", "experiment_")


@dataclass(frozen=True)
class Researcher:
    """A checkout with an inventory, and a home directory with the bundle and the kubeconfig."""

    machines: own_machines.Machines
    checkout: Path
    home: Path
    environment: Mapping[str, str]

    @property
    def state_dir(self) -> Path:
        return self.home / ".local/state/lambdafs/lambdafs"

    def shell(self, command: str, *arguments: str) -> Result:
        """Run a command of the page in the checkout."""
        return run(as_typed(command, (), arguments), self.checkout, self.environment)

    def play(self, arguments: str) -> Result:
        """The same for a playbook and its options that the page does not show."""
        return self.shell(f"ansible-playbook -i {INVENTORY} {arguments}")

    def kubectl(self, *arguments: str) -> dict:
        """The JSON output of a command in OpenWhisk's namespace."""
        command = ["kubectl", "--namespace=openwhisk", "--output=json", *arguments]
        return json.loads(run(command, self.checkout, self.environment).succeeded().output)

    def on(self, host: str, script: str) -> str:
        """The output of a script that root runs on a machine."""
        return podman.podman("exec", self.machines.container(host), "bash", "-c", script)

    def logged_in(self, host: str, script: str) -> str:
        """The same for the user's login shell. Only it can access the home."""
        return self.on(host, shlex.join(["runuser", "--login", own_machines.USER, "--command", script]))

    def with_spares(self, *names: str) -> Researcher:
        """Start further machines, which the inventory does not list."""
        return replace(self, machines=reduce(own_machines.Machines.with_spare, names, self.machines))

    @contextmanager
    def edited_inventory(self) -> Iterator[dict]:
        """Yields the inventory to change."""
        file = self.checkout / INVENTORY / "hosts.yml"
        inventory = yaml.safe_load(file.read_text(encoding="utf-8"))
        yield inventory
        file.write_text(yaml.safe_dump(inventory, sort_keys=False), encoding="utf-8")


def hdfs(user: Researcher, host: str, arguments: str) -> str:
    return user.logged_in(host, f"hdfs dfs {arguments}")


def root_entries(user: Researcher, host: str) -> set[str]:
    """The paths in the root directory of a host's file system."""
    return set(re.findall(r"/\w+$", hdfs(user, host, "-ls /"), re.MULTILINE))


@contextmanager
def started_machines(
    root: Path, name: str, hosts: Sequence[str], nodes: str | None = None, systems: Sequence[str] = tuple(SUITES)
) -> Iterator[own_machines.Machines]:
    """Machines of the `systems` in turn, unless LAMBDAFS_LAB_VM selects one. At the end, checks their journals.

    Args:
        nodes: the kind of Kubernetes nodes; None for no cluster.
    """
    systems = [os.environ["LAMBDAFS_LAB_VM"]] if os.environ.get("LAMBDAFS_LAB_VM") else systems
    with patch.dict(os.environ, XDG_STATE_HOME=str(root)), free_subnet() as subnet:
        # The lab's image reads the journals, so it is the newest
        lab = LabSettings(f"{name}-{os.getpid()}", subnet, free_port(), systems[-1], nodes or EMULATED)
        machines = own_machines.Machines(lab, hosts, systems)
        with own_machines.running(machines, lambda *_line, **_detail: None, has_cluster=nodes is not None):
            yield machines
            check_lab(lab.files.state_dir)


@contextmanager
def researcher(root: Path, systems: Sequence[str]) -> Iterator[Researcher]:
    """At the end, checks the journals, and that nothing has connected to the address of AWS."""
    with (
        socket.create_server(("127.0.0.1", 0)) as aws,
        tempfile.TemporaryDirectory() as sockets,
        started_machines(root, "own", HOSTS, EMULATED, systems) as machines,
    ):
        checkout, home = copy_checkout(root / "checkout"), root / "home"
        _move_in(machines, checkout, home)
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("AWS_", "KUBE", "LAMBDAFS_"))}
        path = [str(Path(sys.executable).parent), str(packages.directory()), os.environ["PATH"]]
        environment = (
            kept
            | ansible_environment(checkout, home, machines.ssh_config, sockets)
            | {
                "PATH": os.pathsep.join(path),
                # With credentials, even a request whose failure is ignored would connect
                "AWS_ACCESS_KEY_ID": "unused-key",
                "AWS_SECRET_ACCESS_KEY": "unused-secret",
                "AWS_ENDPOINT_URL": f"http://127.0.0.1:{aws.getsockname()[1]}",
            }
        )
        yield Researcher(machines, checkout, home, environment)
        assert not select.select([aws], [], [], 0)[0], "a playbook has connected to AWS"


def ansible_environment(checkout: Path, home: Path, ssh_config: Path, sockets: str) -> dict[str, str]:
    """The variables with which Ansible reaches the machines. `home` must have sudo's password in `password`."""
    return {
        "HOME": str(home),
        "ANSIBLE_CONFIG": str(checkout / "ansible.cfg"),
        "ANSIBLE_STDOUT_CALLBACK": "default",
        "ANSIBLE_BECOME_PASSWORD_FILE": str(home / "password"),  # in place of -K, which needs a terminal
        # ssh finds ~/.ssh/config through /etc/passwd, and the path of a socket is short
        "ANSIBLE_SSH_COMMON_ARGS": f"-F {ssh_config}",
        "ANSIBLE_SSH_CONTROL_PATH_DIR": sockets,
        "AWS_EC2_METADATA_DISABLED": "true",
        "AWS_ENDPOINT_URL": "http://127.0.0.1:9",
    }


def lab_settings(machines: own_machines.Machines) -> dict[str, object]:
    """The settings that the lab's machines need for ZooKeeper and NDB."""
    overrides = yaml.safe_load((ROOT / "inventory/lab/group_vars/all/lab.yml").read_text(encoding="utf-8"))
    archive = ndb_archive.ensure(lambda *_line, **_detail: None)
    return {name: value for name, value in overrides.items() if name.startswith(_FORCED_BY_ONE_MACHINE)} | {
        "ansible_port": own_machines.SSH_PORT,
        "benchmark_caveat": "emulated lab",
        "lambdafs_subnet": machines.lab.subnet,
        "ndb_mgmd_time_between_global_checkpoints": 200,  # NDB starts and stops sooner
        "ndb_common_archive": str(archive),
        "ndb_common_archive_checksum": Path(f"{archive}.sha256").read_text(encoding="ascii").strip(),
    }


def _move_in(machines: own_machines.Machines, checkout: Path, home: Path) -> None:
    files = machines.lab.files
    (home / ".kube").mkdir(parents=True)
    shutil.copy(machines.kubeconfig, home / ".kube/config")
    (home / "lambdafs-bundle").symlink_to(machines.bundle)
    inventory = yaml.safe_load((checkout / "examples/own_machines.yml").read_text(encoding="utf-8"))
    inventory["all"]["hosts"] = dict.fromkeys(HOSTS)
    inventory["all"]["vars"] |= {"ansible_host": "{{ inventory_hostname }}.{{ domain }}", "domain": "example.org"}
    inventory |= {group: {"hosts": dict.fromkeys(hosts)} for group, hosts in _GROUPS.items()}
    (checkout / INVENTORY / "hosts.yml").write_text(yaml.safe_dump(inventory, sort_keys=False), encoding="utf-8")
    (home / "password").write_text(own_machines.PASSWORD, encoding="ascii")
    settings = lab_settings(machines) | {
        "driver_vm_announce_private_ip": True,
        "ndb_sql_port": SQL_PORT,
        "eks_openwhisk_chart_git": str(files.chart_repository),
        "eks_openwhisk_chart_git_version": files.chart_commit.read_text(encoding="ascii").strip(),
        "eks_openwhisk_image_check": False,
    }
    (checkout / INVENTORY / "group_vars").mkdir()
    (checkout / INVENTORY / "group_vars/all.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")
