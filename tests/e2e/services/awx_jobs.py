"""Jobs and inventory syncs as AWX runs them, without AWX: by ansible-runner, from the objects in the fake of its API.

Each has a directory, a home and processes of its own, and all of them end with it. Its SSH key is only in an agent.
"""

from __future__ import annotations

import json
import os
import shlex
import shutil
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import ansible_runner  # type: ignore[import-untyped]

from tests.e2e.harness.result import Task
from tests.e2e.harness.site import program
from tests.e2e.services.awx_api import SYSTEM_ADMIN, Controller

ALWAYS = {
    "awx_job_id": 1,
    "awx_job_launch_type": "manual",
    "awx_inventory_name": "lambdafs",
    "awx_project_revision": "0123abc",
    "awx_user_name": "me",
}
"""Extra variables that AWX gives to every job, some of them."""
IDENT = "1"
_NOT_COPIED = shutil.ignore_patterns(".git")
UNSHARE = ("unshare", "--pid", "--fork", "--kill-child", "--mount-proc")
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
        """The host patterns of plays that matched no host. An intersection, as with `left_out`, may be empty."""
        patterns = [found["play_pattern"] for found in self._event_data("playbook_on_no_hosts_matched")]
        return {group for pattern in patterns if "&" not in pattern for group in pattern.replace(",", ":").split(":")}

    @property
    def artifacts(self) -> dict[str, Any]:
        """What the job has published with set_stats."""
        (counted,) = self._event_data("playbook_on_stats")
        return dict(counted["artifact_data"])

    def printed(self, task: Task) -> str:
        """The message of a task that ran on one host."""
        (found,) = [one for one in self._event_data("runner_on_ok") if one["task"] == task.name]
        return str(found["res"]["msg"])

    def _event_data(self, event: str) -> list[dict[str, Any]]:
        return [one["event_data"] for one in self.events if one["event"] == event]

    def succeeded(self) -> Job:
        """Assert that the job succeeded, and return it."""
        assert self.status == "successful", self.output[-6000:]
        return self


def login(address: str) -> dict[str, str]:
    """The environment with which awx.yml reaches a controller."""
    return {"CONTROLLER_HOST": address, "CONTROLLER_OAUTH_TOKEN": SYSTEM_ADMIN}


def in_image(image: str, containers_conf: str, *shared: Path) -> list[str]:
    """The command that runs a program in a new container, as the image's own user, like a pod of AWX.

    The container has this machine's network and host names, and can read the `shared` paths.
    """
    volumes = [f"--volume={path}:{path}:ro" for path in (Path("/etc/hosts"), *shared)]
    options = ["--rm", "--interactive", "--pull=never", "--log-driver=none", "--network=host", *volumes]
    return ["env", f"CONTAINERS_CONF={containers_conf}", "podman", "run", *options, image]


class Awx:
    """Runs the inventory source and the job templates of the deployment `lambdafs`."""

    def __init__(
        self,
        controller: Controller,
        project: Path,
        directory: Path,
        endpoint: Mapping[str, str],
        container: Sequence[str] = (),
    ) -> None:
        """`project` has the files of the repository, and `endpoint` the variables that select the emulated AWS.

        `container` is a command from `in_image`. Without it, jobs use the programs of the tests' environment.
        """
        self._controller = controller
        self._project = project
        self._directory = directory
        self._endpoint = endpoint
        self._container = container
        self._hosts: dict[str, Any] = {}

    @property
    def _inventory(self) -> dict[str, Any]:
        return self._controller.named("inventories")["lambdafs"]

    def synchronize(self) -> None:
        """Query the inventory source for hosts, groups and variables."""
        source = self._controller.named("inventory_sources")["lambdafs VMs"]
        environment = self._environment([self._controller.objects["credentials"][source["credential"]]])
        # Ansible ignores the variable for the collections that AWX sets
        environment |= {"ANSIBLE_INVENTORY_UNPARSED_FAILED": "True", "ANSIBLE_COLLECTIONS_PATHS": "/runner/collections"}
        with self._job_directory() as job_directory:
            of_worker = self._worker_directory(job_directory)
            path = of_worker / "project" / source["source_path"]
            exported = Path("artifacts", IDENT, "output.json")
            command = ["ansible-inventory", "--list", "--export", "-i", path, "--playbook-dir", path.parent]
            command += ["--output", of_worker / exported]
            (job_directory / "data" / "args").write_text(shlex.join(map(str, command)), encoding="utf-8")
            self._run(job_directory, json.loads(source["source_vars"]) | environment).succeeded()
            self._hosts = json.loads((job_directory / "data" / exported).read_text(encoding="utf-8"))
        self._hosts["_meta"] = {"hostvars": self._hosts["_meta"]["hostvars"]}
        self._controller.merge_variables(self._inventory, self._hosts.setdefault("all", {}).get("vars", {}))

    def launch(self, name: str, playbook: str = "", **answers: Any) -> Job:
        """Run the job of a template, with answers to its survey, and optionally another playbook of the project."""
        template = self._controller.named("job_templates")[f"lambdafs {name}"]
        credentials = self._controller.credentials(template)
        (machine,) = [one["inputs"] for one in credentials if "ssh_key_data" in one["inputs"]]
        self._hosts["all"]["vars"] = json.loads(self._inventory["variables"])
        with self._job_directory() as job_directory:
            hosts, variables = (
                job_directory / "data" / "inventory" / "hosts",
                job_directory / "data" / "env" / "extravars",
            )
            for file in (hosts, variables):
                file.parent.mkdir()
            hosts.write_text(f"#! /usr/bin/env python3\nprint({json.dumps(self._hosts)!r})\n", encoding="utf-8")
            hosts.chmod(0o700)
            of_awx = ALWAYS | {"awx_job_template_name": template["name"]}
            variables.write_text(json.dumps(of_awx | self._controller.extra_vars(template, answers)), encoding="utf-8")
            tags = ["-t", template["job_tags"]] if template["job_tags"] and not playbook else []
            return self._run(
                job_directory,
                self._environment(credentials),
                playbook=playbook or template["playbook"],
                inventory=str(hosts),
                cmdline=shlex.join(["-u", machine["username"], *tags]),
                ssh_key=machine["ssh_key_data"],
            )

    def run_workflow(self, name: str, **variables: Any) -> Job:
        """Run the nodes of a workflow until one fails, and return its last job."""
        controller = self._controller
        workflow = controller.named("workflow_job_templates")[f"lambdafs {name}"]
        nodes = controller.listed("workflow_job_template_nodes", {"workflow_job_template": str(workflow["id"])})
        templates = {node["identifier"]: node["unified_job_template"] for node in nodes}

        def launch(node: str) -> Job:
            template = controller.objects["job_templates"][templates[node]]["name"].removeprefix("lambdafs ")
            self.synchronize()
            return self.launch(template, awx_workflow_job_name=workflow["name"], **variables)

        first = launch("first")
        return launch("second") if first.status == "successful" else first

    def _environment(self, credentials: list[dict[str, Any]]) -> dict[str, str]:
        """The variables of AWX, and of its credential for AWS."""
        (aws,) = [one["inputs"] for one in credentials if "password" in one["inputs"]]
        keys = {"AWS_ACCESS_KEY_ID": aws["username"], "AWS_SECRET_ACCESS_KEY": aws["password"]}
        return {**self._endpoint, **keys, "AWS_EC2_METADATA_DISABLED": "true", "ANSIBLE_HOST_KEY_CHECKING": "False"}

    @contextmanager
    def _job_directory(self) -> Iterator[Path]:
        """A directory for one job, with its copy of the project."""
        with TemporaryDirectory(dir=self._directory) as name:
            shutil.copytree(self._project, Path(name, "data", "project"), symlinks=True, ignore=_NOT_COPIED)
            Path(name, "home").mkdir()
            yield Path(name)

    def _worker_directory(self, job_directory: Path) -> Path:
        """Where the worker unpacks the job."""
        return Path("/runner") if self._container else job_directory / "job"

    def _run(self, job_directory: Path, environment: dict[str, str], **parameters: Any) -> Job:
        """Run a job through ansible-runner's transmit, worker and process phases."""
        common = {"private_data_dir": str(job_directory / "data"), "ident": IDENT, "cancel_callback": lambda: False}
        sent, returned = job_directory / "sent", job_directory / "returned"
        with sent.open("wb") as stream:
            # The content of the files in env/, including the key, is passed only in the stream
            parameters |= {"envvars": environment, "suppress_env_files": True}
            ansible_runner.run(streamer="transmit", _output=stream, **common, **parameters)
        path = os.pathsep.join([str(Path(program("ansible")).parent), os.environ["PATH"]])
        worker = [*self._container, "ansible-runner"] if self._container else [*UNSHARE, program("ansible-runner")]
        with sent.open("rb") as given, returned.open("wb") as stream:
            subprocess.run(
                [*worker, "worker", "--private-data-dir", self._worker_directory(job_directory)],
                env={"HOME": str(job_directory / "home"), "LANG": "C.UTF-8", "PATH": path},
                stdin=given,
                stdout=stream,
                check=False,  # its exit status is the job's
            )
        events: list[dict[str, Any]] = []
        with returned.open("rb") as stream:
            done = ansible_runner.run(
                streamer="process", _input=stream, event_handler=events.append, quiet=True, **common
            )
        return Job(done.status, events)
