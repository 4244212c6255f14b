"""Ansible, the installed collection and a project directory, as docs/installation.md sets them up."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from tests.e2e.harness.packaging import COLLECTION, run
from tests.e2e.harness.result import Result
from tests.e2e.harness.shell import as_typed
from tests.e2e.harness.site import Site, program
from tests.e2e.harness.unprivileged import Operator, unprivileged_operator
from tests.repository import ROOT


def setup_commands() -> str:
    page = (ROOT / "docs/installation.md").read_text(encoding="utf-8")
    (block,) = re.findall(r"```console\n(mkdir .*?)```", page, re.DOTALL)
    return str(block)


def translated(command: str) -> str:
    """A command of the manual with the installed names."""
    named = re.sub(r"(?<=ansible-playbook )(?:playbooks/)?(\w+)\.yml", r"lambdafs.cluster.\1", command)
    return re.sub(r"(?<=python )scripts/\w+\.py", r'"$collection/\g<0>"', named)


@dataclass
class Project:
    """The operator's project directory. The output of each run is kept in `logs`."""

    operator: Operator
    collections: Path
    logs: Path
    runs: int = field(default=0, init=False)

    @property
    def directory(self) -> Path:
        return self.operator.home / "my-project"

    def create(self) -> Project:
        """Follow the manual, and move the operator's settings there."""
        commands = f"{setup_commands()}mv ~/settings.yml group_vars/all/"
        self.operator.run(["bash", "-ec", commands], collection=str(self.collections / COLLECTION)).succeeded()
        return self

    def configure(self, **settings: Any) -> None:
        file = self.directory / "group_vars/all/settings.yml"
        file.write_text(yaml.safe_dump(yaml.safe_load(file.read_text(encoding="utf-8")) | settings), encoding="utf-8")

    def shell(self, command: str, *arguments: str, **variables: str) -> Result:
        """Run a command of the manual in the directory."""
        self.runs += 1
        own = {
            "collection": str(self.collections / COLLECTION),
            "ANSIBLE_COLLECTIONS_PATH": str(self.collections),
            "ANSIBLE_STDOUT_CALLBACK": "default",  # every task, also those that change nothing
            # A connection that an earlier run left open would keep the VM's earlier environment
            "ANSIBLE_SSH_CONTROL_PATH_DIR": str(self.operator.home / ".ssh" / str(self.runs)),
        }
        # Like zsh, Bash then leaves ~ after an equals sign to the collection. -e would split the home at its space
        typed = as_typed(f"set -o posix; {translated(command)}", after=arguments)
        result = self.operator.run(["env", f"--chdir={self.directory}", *typed], **own | variables)
        (self.logs / f"{self.runs}.log").write_text(result.output, encoding="utf-8")
        return result


@contextmanager
def with_ansible(site: Site, **settings: object) -> Iterator[Operator]:
    """An operator who has installed the newest Ansible."""
    with unprivileged_operator(site, **settings) as created:
        run(created.home, program("uv"), "venv", "--seed", "--python", str(created.python), str(created.venv))
        pip = str(created.venv / "bin/pip")
        run(created.home, pip, "install", "ansible-core")
        run(created.home, pip, "install", "--no-compile", "ansible")  # saves compiling a hundred unused collections
        yield created


def install(operator: Operator, source: str, name: str) -> Path:
    """Install the collection as root; returns the collections path."""
    target = operator.home / name
    own = {"PATH": operator.environment["PATH"], "ANSIBLE_COLLECTIONS_PATH": str(target)}
    run(operator.home, "ansible-galaxy", "collection", "install", source, **own)
    run(operator.home, str(operator.venv / "bin/pip"), "install", "-r", str(target / COLLECTION / "requirements.in"))
    assert operator.run(["find", str(target), "-writable"]).succeeded().output == ""
    return target
