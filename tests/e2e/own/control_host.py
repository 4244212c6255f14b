"""A researcher who runs Ansible on one of the deployment's own machines, with the Python of these tests."""

from __future__ import annotations

import os
import shutil
import sys
from dataclasses import dataclass
from pathlib import Path

import yaml

from lab.machines import podman
from lab.own_machines import PASSWORD, USER, USER_ID, Machines
from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.result import Result
from tests.e2e.harness.shell import as_typed, run
from tests.e2e.own.own_machines import INVENTORY, Researcher, ansible_environment, lab_settings

_HOME = Path("/srv/control")
"""Where a control host has the researcher's files."""
_PYTHON = sorted({Path(sys.prefix), Path(sys.base_prefix), Path(sys.base_prefix).resolve()})


@dataclass(frozen=True)
class ResearcherOnHost(Researcher):
    """`checkout` and `home` are paths of this machine, and the `environment` is that on the `host`."""

    host: str

    def shell(self, command: str, *arguments: str) -> Result:
        options = [f"--user={USER}", f"--workdir={_HOME / self.checkout.name}"]
        options += [f"--env={name}={value}" for name, value in self.environment.items()]
        typed = as_typed(command, (), arguments)
        return run(["podman", "exec", *options, self.machines.container(self.host), *typed], self.home, os.environ)


def with_control_host(machines: Machines, name: str, home: Path) -> Machines:
    """Start a further machine that has Ansible and the researcher's files."""
    assert Path("/usr") not in _PYTHON, "Python is in /usr, expected one that a machine can mount beside its own"
    home.mkdir(exist_ok=True)
    grown = machines.with_spare(name, f"{home}:{_HOME}", *(f"{path}:{path}:ro" for path in _PYTHON))
    parents = {str(parent) for path in _PYTHON for parent in path.parents}
    podman.podman("exec", grown.container(name), "chmod", "o+x", *parents)
    return grown


def researcher_on(machines: Machines, host: str, home: Path) -> ResearcherOnHost:
    """Fill `home` with a checkout that has no hosts yet, NDB's archive, and the access to all machines."""
    files, settings = machines.lab.files, lab_settings(machines)
    checkout, archive = copy_checkout(home / "checkout"), Path(str(settings["ndb_common_archive"]))
    for file in (files.operator_key, machines.known_hosts, archive):
        shutil.copy(file, home)
    ssh_config = machines.ssh_config.read_text(encoding="utf-8").replace(str(files.state_dir), str(_HOME))
    (home / "ssh_config").write_text(ssh_config, encoding="utf-8")
    (home / "password").write_text(PASSWORD, encoding="ascii")
    settings |= {"ndb_common_archive": str(_HOME / archive.name), "ansible_user": USER}
    (checkout / INVENTORY / "group_vars").mkdir()
    (checkout / INVENTORY / "group_vars/all.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")
    for path in (home, *home.rglob("*")):
        os.chown(path, USER_ID, USER_ID, follow_symlinks=False)
    environment = ansible_environment(_HOME / checkout.name, _HOME, _HOME / "ssh_config", str(_HOME / "sockets"))
    environment |= {"PATH": f"{Path(sys.executable).parent}:/usr/local/bin:/usr/bin:/bin", "LC_ALL": "C.UTF-8"}
    return ResearcherOnHost(machines, checkout, home, environment, host)
