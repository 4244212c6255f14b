"""Jobs and inventory syncs as AWX runs them, without AWX: by ansible-runner, from what the role `awx` passes to it.

Each has a directory, a home and processes of its own, and all of them end with it. Its SSH key is only in an agent.
"""

from __future__ import annotations

import json
import os
import shlex
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import ansible_runner  # type: ignore[import-untyped]
import yaml

from lab.api import LIMITED_KEY
from tests.e2e.checkouts import copy_checkout
from tests.e2e.site import Site, program

CONTROL_NODE_SETTINGS = {
    "lambdafs_state_dir",
    "lambdafs_ssh_private_key_file",
    "lambdafs_ssh_public_key_file",
    "lambdafs_ssh_public_key",
}
"""Settings of the lab's inventory that name files of a control node."""
HOST_SETTINGS = {"ndb_common_archive", "ndb_common_archive_checksum"}
"""Settings of the lab's inventory that depend on a VM's image. For the published images they equal the defaults."""
EXPORT_PLAYBOOK = """
- hosts: localhost
  gather_facts: false
  roles: [lambdafs.cluster.settings]
  vars_files: [{role}/defaults/main.yml, {role}/vars/main.yml]
  vars:
    given:
      settings: "{{{{ __awx_settings }}}}"
      source_vars: "{{{{ __awx_source_vars }}}}"
      templates: "{{{{ __awx_templates }}}}"
  tasks:
    - ansible.builtin.copy: {{content: "{{{{ given | to_json }}}}", dest: {answer}}}
"""
ALWAYS = {
    "awx_job_id": 1,
    "awx_job_template_name": "lambdafs",
    "awx_project_revision": "0123abc",
    "awx_user_name": "me",
}
"""Extra variables that AWX gives to every job, some of them."""
PATHS = "ANSIBLE_COLLECTIONS_PATH"
IDENT = "1"
CONTAINER = ("unshare", "--pid", "--fork", "--kill-child", "--mount-proc")
"""Runs a program whose children end with it, as those of a container do."""


@dataclass
class Job:
    """AWX's record of a job."""

    status: str
    events: list[dict[str, Any]]

    @property
    def output(self) -> str:
        return "\n".join(event["stdout"] for event in self.events if event.get("stdout"))

    @property
    def changed(self) -> dict[str, int]:
        """Host to number of changed tasks."""
        (counted,) = self._event_data("playbook_on_stats")
        return {host: counted["changed"].get(host, 0) for host in counted["processed"]}

    @property
    def unmatched(self) -> set[str]:
        """The host patterns of plays that matched no host."""
        patterns = [found["play_pattern"] for found in self._event_data("playbook_on_no_hosts_matched")]
        return {group for pattern in patterns for group in pattern.replace(",", ":").split(":")}

    def _event_data(self, event: str) -> list[dict[str, Any]]:
        return [one["event_data"] for one in self.events if one["event"] == event]

    def succeeded(self) -> Job:
        """Assert that the job succeeded, and return it."""
        assert self.status == "successful", self.output[-6000:]
        return self


class Awx:
    """The inventory and the job templates that `playbooks/awx.yml` creates for a site."""

    def __init__(self, site: Site, directory: Path) -> None:
        self._site = site
        self._directory = directory
        self._project = copy_checkout(directory / "project")
        self._key = site.key.read_text(encoding="ascii")
        inputs = self._role_inputs()
        self._templates = {template["name"]: template for template in inputs["templates"]}
        self._source_vars: dict[str, str] = inputs["source_vars"]
        self._variables: dict[str, Any] = inputs["settings"]
        self._hosts: dict[str, Any] = {}

    def _role_inputs(self) -> dict[str, Any]:
        """What the role passes to AWX's modules when `awx_settings` are the settings of the lab and the site."""
        lab = self._site.checkout / "inventory" / "lab" / "group_vars" / "all" / "lab.yml"
        names = yaml.safe_load(lab.read_text(encoding="utf-8")).keys() - CONTROL_NODE_SETTINGS - HOST_SETTINGS
        settings = {name: f"{{{{ {name} }}}}" for name in names if not name.startswith("__")}
        settings |= dict(setting.split("=", 1) for setting in self._site.settings)
        answer, playbook = self._directory / "handed_over.json", self._directory / "handed_over.yml"
        role = self._site.checkout / "roles" / "awx"
        playbook.write_text(EXPORT_PLAYBOOK.format(role=role, answer=answer), encoding="utf-8")
        self._site.play(str(playbook), "-e", json.dumps({"awx_settings": settings})).succeeded()
        found: dict[str, Any] = json.loads(answer.read_text(encoding="utf-8"))
        return found

    def synchronize(self) -> None:
        """Query the inventory source for hosts, groups and variables."""
        with self._job_directory() as job_directory:
            source = job_directory / "job" / "project" / "inventory" / "lambdafs.aws_ec2.yml"
            exported = Path("artifacts", IDENT, "told.json")
            command = ["ansible-inventory", "--list", "--export", "-i", source, "--playbook-dir", source.parent]
            command += ["--output", job_directory / "job" / exported]
            (job_directory / "data" / "args").write_text(shlex.join(map(str, command)), encoding="utf-8")
            # The arguments that AWX adds before and after
            paths = [
                "/runner/requirements_collections",
                self._source_vars.get(PATHS, ""),
                "/usr/share/ansible/collections",
            ]
            given = self._source_vars | {
                PATHS: ":".join(filter(None, paths)),
                "ANSIBLE_INVENTORY_UNPARSED_FAILED": "True",
            }
            _run(job_directory, self._environment() | given).succeeded()
            self._hosts = json.loads((job_directory / "data" / exported).read_text(encoding="utf-8"))
        self._hosts["_meta"] = {"hostvars": self._hosts["_meta"]["hostvars"]}
        # The source's variables take precedence, and persist
        self._variables |= self._hosts.setdefault("all", {}).get("vars", {})
        self._hosts["all"]["vars"] = self._variables

    def launch(self, template: str, **answers: str) -> Job:
        """Run the job of a template, with answers to its survey."""
        launched = self._templates[template]
        with self._job_directory() as job_directory:
            hosts, variables = (
                job_directory / "data" / "inventory" / "hosts",
                job_directory / "data" / "env" / "extravars",
            )
            for file in (hosts, variables):
                file.parent.mkdir()
            hosts.write_text(f"#! /usr/bin/env python3\nprint({json.dumps(self._hosts)!r})\n", encoding="utf-8")
            hosts.chmod(0o700)
            variables.write_text(json.dumps(ALWAYS | answers), encoding="utf-8")
            return _run(
                job_directory,
                self._environment(),
                playbook=launched["playbook"],
                inventory=str(hosts),
                cmdline=shlex.join(["-u", "ubuntu", *(["-t", launched["tags"]] if "tags" in launched else [])]),
                ssh_key=self._key,
            )

    def _environment(self) -> dict[str, str]:
        """The variables of AWX, and of its credential for AWS."""
        aws = {name: value for name, value in self._site.environment.items() if name.startswith("AWS_")}
        return aws | {"AWS_ACCESS_KEY_ID": LIMITED_KEY, "ANSIBLE_HOST_KEY_CHECKING": "False"}

    @contextmanager
    def _job_directory(self) -> Iterator[Path]:
        """A directory for one job, with its copy of the project."""
        with TemporaryDirectory(dir=self._directory) as name:
            shutil.copytree(self._project, Path(name, "data", "project"), symlinks=True)
            Path(name, "home").mkdir()
            yield Path(name)


def _run(job_directory: Path, environment: dict[str, str], **parameters: Any) -> Job:
    """Run a job through ansible-runner's transmit, worker and process phases."""
    common = {"private_data_dir": str(job_directory / "data"), "ident": IDENT, "cancel_callback": lambda: False}
    sent, returned = job_directory / "sent", job_directory / "returned"
    with sent.open("wb") as stream:
        # The content of the files in env/, including the key, is passed only in the stream
        parameters |= {"envvars": environment, "suppress_env_files": True}
        ansible_runner.run(streamer="transmit", _output=stream, **common, **parameters)
    path = os.pathsep.join([str(Path(program("ansible")).parent), os.environ["PATH"]])
    with sent.open("rb") as given, returned.open("wb") as stream:
        subprocess.run(
            [*CONTAINER, program("ansible-runner"), "worker", "--private-data-dir", str(job_directory / "job")],
            env={"HOME": str(job_directory / "home"), "LANG": "C.UTF-8", "PATH": path},
            stdin=given,
            stdout=stream,
            check=False,  # its exit status is the job's
        )
    events: list[dict[str, Any]] = []
    with returned.open("rb") as stream:
        done = ansible_runner.run(streamer="process", _input=stream, event_handler=events.append, quiet=True, **common)
    return Job(done.status, events)
