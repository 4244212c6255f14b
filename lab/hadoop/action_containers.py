"""Containers of λFS's actions, as OpenWhisk's invokers start them: one for each action, made by its first invocation.

A container holds what `namenode_image.py` laid out, and the deployment's configuration. Worker processes find the
containers by files in a directory that they share. Another revision or configuration means another container.
"""

from __future__ import annotations

import hashlib
import json
import re
import shutil
import urllib.error
import urllib.request
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from time import monotonic, sleep, time
from typing import Any

from lab.errors import LabError
from lab.files import exclusive, write_atomically
from lab.hadoop.configuration import NDB, SITE, parse_xml
from lab.kubernetes import action_pods
from lab.machines import podman
from lab.machines.network import network_name
from lab.openwhisk.handlers import Invocation
from lab.settings import LabSettings

_NEEDED = ("serverless.endpoint", "serverless.zookeepers.hosts")
LABEL = "lambdafs-lab.action"
PORT = 8080
HEAP_MB = 512
_PAUSE_SECONDS = 0.2
_OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class ActionFailed(Exception):
    """The action's container did not answer as it should; the text is for the activation's result."""


@dataclass(frozen=True)
class Containers:
    """The containers of one lab.

    Attributes:
        lab: the lab's settings; addresses are taken from the end of its subnet.
        image: podman's name of the root file system.
        content: directory with the image's content.
        directory: where the containers' configuration is, and what is known of each.
    """

    lab: LabSettings
    image: str
    content: Path
    directory: Path

    def invoke(self, invocation: Invocation, conf: Path | None, logs: Sequence[Path] = ()) -> dict[str, Any]:
        """What the action returns.

        Args:
            conf: directory with the deployment's files; None where the release does not give them to NameNodes.
            logs: the log file of the action's pod, if it has one.

        Raises:
            ActionFailed: it could not be started, or failed.
        """
        # Where a setting is missing, λFS's code falls back on hosts of others
        site = parse_xml((conf / SITE).read_text(encoding="utf-8"), SITE) if conf and (conf / NDB).exists() else {}
        lacking = [name for name in _NEEDED if not site.get(name)]
        if conf is None or lacking:
            raise ActionFailed(
                f"{invocation.name} has no configuration of this deployment, expected {' and '.join(_NEEDED)} in the"
                f" Secret's {SITE}"
            )
        parameters = {"value": dict(invocation.parameters)}
        about = {
            "namespace": invocation.namespace,
            "action_name": f"/{invocation.namespace}/{invocation.name}",
            "activation_id": invocation.activation_id,
        }
        try:
            address = self._ready(invocation, conf, logs)
            sent = time()
            try:
                return _post(address, "run", {**parameters, **about}, invocation.timeout_ms / 1000)
            except (ActionFailed, OSError):
                self._discard(invocation, sent)
                raise
        except (LabError, OSError) as error:
            raise ActionFailed(f"container of {invocation.name}: {error}") from error

    def stop(self, action: str) -> None:
        """Remove the container of one action."""
        podman.remove(f"{network_name(self.lab.name)}-{action.replace('/', '-')}")

    def remove(self) -> None:
        """Remove the containers of all actions."""
        podman.remove(*podman.podman("ps", "--all", "--quiet", "--filter", f"label={LABEL}={self.lab.name}").split())

    def _ready(self, invocation: Invocation, conf: Path, logs: Sequence[Path]) -> str:
        """The address of the action's container, which is started and initialised where there is none."""
        note = self._note(invocation)
        own = note.parent
        with exclusive(own):
            wanted = {"identity": self._identity(invocation, conf), "address": self._address(invocation.name)}
            name = f"{network_name(self.lab.name)}-{own.name}"
            if note.exists() and json.loads(note.read_text(encoding="utf-8")) == wanted and _runs(name):
                return wanted["address"]
            podman.remove(name)
            self._write_conf(conf, own / "conf")
            output = ["--log-driver=k8s-file", *(f"--log-opt=path={log}" for log in logs)]
            podman.podman("run", *output, *self._command(invocation, name, own / "conf", wanted["address"]))
            _initialise(name, wanted["address"], invocation)
            write_atomically(note, json.dumps(wanted))
            return wanted["address"]

    def _discard(self, invocation: Invocation, sent: float) -> None:
        """Remove the container in which an invocation failed, as OpenWhisk does, but not one that has replaced it."""
        note = self._note(invocation)
        with exclusive(note.parent):
            if note.exists() and note.stat().st_mtime <= sent:
                note.unlink()
                self.stop(invocation.name)

    def _note(self, invocation: Invocation) -> Path:
        """The file that says which container has the action."""
        return self.directory / invocation.name.replace("/", "-") / "container.json"

    def _identity(self, invocation: Invocation, conf: Path) -> str:
        """What makes another container necessary."""
        digest = hashlib.sha256(f"{invocation.code.name} {invocation.main} {invocation.memory_mb}".encode())
        digest.update(str(invocation.revision).encode())
        for file in sorted(path for path in conf.iterdir() if path.is_file()):
            digest.update(file.name.encode() + file.read_bytes())
        digest.update((self.content / "signature").read_bytes())
        return digest.hexdigest()

    def _address(self, action: str) -> str:
        """An address that no subnet of the deployment has, by the number that the action's name ends in."""
        number = re.search(r"(\d*)$", action)
        return str(self.lab.network.broadcast_address - 2 - int(number[1] if number and number[1] else 0))

    def _write_conf(self, conf: Path, target: Path) -> None:
        """The image's own files, and over them those of the deployment."""
        shutil.rmtree(target, ignore_errors=True)
        shutil.copytree(self.content / "conf", target)
        for file in conf.iterdir():
            if file.is_file():
                shutil.copyfile(file, target / file.name)

    def _command(self, invocation: Invocation, name: str, conf: Path, address: str) -> list[str]:
        """The arguments of `podman run`: directories, variables and options are those of upstream's image."""
        volumes = {
            conf: "/conf",
            conf / NDB: f"/metadata-dal/{NDB}",
            self.content / "libs": "/java_runtime_dependencies",
            self.content / "native": "/native",
            self.content / "jdk": "/jdk",
            self.content / "runtime.jar": "/runtime.jar",
        }
        variables = {
            "__OW_ALLOW_CONCURRENT": "true",
            "__OW_ACTION_NAME": f"/{invocation.namespace}/{invocation.name}",
            "__ACTION_MEMORY": str(HEAP_MB),
            "HADOOP_CONF_DIR": "/conf/",
            "LIBNDBPATH": "/native/",
            "LD_LIBRARY_PATH": "/native/",
        }
        if options := action_pods.read_java_options(conf):
            variables[action_pods.JAVA_OPTIONS] = options
        return [
            "--detach",
            "--pull=never",
            f"--name={name}",
            f"--network={network_name(self.lab.name)}",
            f"--ip={address}",
            f"--label={LABEL}={self.lab.name}",
            *(f"--volume={source}:{place}:ro" for source, place in volumes.items()),
            *(f"--env={variable}={value}" for variable, value in variables.items()),
            self.image,
            "/jdk/bin/java",
            f"-Xmx{HEAP_MB}m",
            "-Dfile.encoding=UTF-8",
            "-Djava.library.path=/native/",
            "-Dlog4j.configuration=file:/conf/log4j.properties",
            "-Dhadoop.root.logger=DEBUG,console",
            "-jar",
            "/runtime.jar",
        ]


def _initialise(name: str, address: str, invocation: Invocation) -> None:
    """Give a container its action, as soon as it listens; as in OpenWhisk, the action's time limit holds for it.

    Raises:
        ActionFailed: it ended, did not listen in time, or refused the action.
    """
    seconds = invocation.timeout_ms / 1000
    value = {
        "name": invocation.name,
        "main": invocation.main,
        "code": invocation.code.read_text(encoding="ascii"),
        "binary": True,
        "env": {},
    }
    deadline = monotonic() + seconds
    while True:
        try:
            _post(address, "init", {"value": value}, seconds)
        except OSError as error:
            runs = _runs(name)
            if monotonic() < deadline and runs:
                sleep(_PAUSE_SECONDS)
                continue
            found = f"gave no answer at {address}:{PORT} within {seconds:g} s ({error})" if runs else "ended"
            raise ActionFailed(
                f"{name} {found}, expected it to take the action; its last lines: {podman.last_lines(name, 5)}"
            ) from error
        return


def _runs(name: str) -> bool:
    return bool(podman.podman("ps", "--quiet", "--filter", f"name=^{name}$").strip())


def _post(address: str, path: str, body: Mapping[str, Any], seconds: float) -> dict[str, Any]:
    """The container's answer; that to /init is a text, and without members here.

    Raises:
        ActionFailed: it says that it failed.
        OSError: there is none.
    """
    url = f"http://{address}:{PORT}/{path}"
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json"})
    try:
        with _OPENER.open(request, timeout=seconds) as response:
            text = response.read()
    except urllib.error.HTTPError as error:
        with error:
            said = error.read().decode("utf-8", "replace")
        raise ActionFailed(f"/{path} answered with HTTP status {error.code}: {said}") from error
    try:
        answer = json.loads(text)
    except ValueError:
        answer = {}
    return dict(answer) if isinstance(answer, dict) else {}
