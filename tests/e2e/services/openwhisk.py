"""What a test sees of OpenWhisk and of its release, by helm, kubectl and plain HTTPS."""

from __future__ import annotations

import base64
import gzip
import json
import os
import ssl
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from time import monotonic
from typing import Any
from urllib.request import Request, urlopen

from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.haproxy import WEB_ACTIONS

from lab.kubernetes import packages
from tests.e2e.harness.polling import polling
from tests.e2e.harness.site import Site
from tests.e2e.services.drivers import hadoop_properties

PAGE = 200
EXEC_SECONDS = 1
"""A forked process has started its own program after this time."""


class Platform:
    """OpenWhisk of a site."""

    def __init__(self, site: Site) -> None:
        self.site = site

    @property
    def state(self) -> Path:
        """What the control node keeps of the deployment."""
        return self.site.state

    @property
    def keys(self) -> dict[str, str]:
        """The generated keys and passwords."""
        found: dict[str, str] = json.loads((self.state / "openwhisk" / "keys.json").read_text(encoding="utf-8"))
        return found

    def run(self, *command: str) -> str:
        """What a program prints that finds the cluster by its kubeconfig."""
        environment = self.site.environment | {"KUBECONFIG": str(self.state / "kubeconfig")}
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=True).stdout

    def kubectl(self, *arguments: str) -> dict[str, Any]:
        """An object or a list."""
        found: dict[str, Any] = json.loads(self.run("kubectl", "--namespace", "openwhisk", *arguments, "-o", "json"))
        return found

    def revisions(self) -> list[tuple[int, str]]:
        """Number and status of each revision of the release."""
        listed = json.loads(self.run("helm", "history", "owdev", "--namespace", "openwhisk", "--output", "json"))
        return [(entry["revision"], entry["status"]) for entry in listed]

    def set_status(self, status: str) -> None:
        """Write a status to Helm's record of the latest revision, as Helm does before it starts an operation."""
        name = f"sh.helm.release.v1.owdev.v{self.revisions()[-1][0]}"
        stored = base64.b64decode(base64.b64decode(self.kubectl("get", "secret", name)["data"]["release"]))
        record = json.loads(gzip.decompress(stored))
        record["info"]["status"] = status
        content = base64.b64encode(gzip.compress(json.dumps(record).encode())).decode()
        patch = {"metadata": {"labels": {"status": status}}, "stringData": {"release": content}}
        self.kubectl("patch", "secret", name, "--patch", json.dumps(patch))

    def host(self) -> str:
        """The load balancer's host name."""
        (ingress,) = self.kubectl("get", "service", "owdev-nginx")["status"]["loadBalancer"]["ingress"]
        name: str = ingress["hostname"]
        return name

    def get(self, path: str) -> Any:
        """The response of the API."""
        return self.send("GET", path)

    def send(self, method: str, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """The response of the API, whose certificate is checked, to a request with a JSON body and the right key."""
        context = ssl.create_default_context(cafile=str(self.state / "openwhisk" / "tls.crt"))
        is_web = path.startswith(WEB_ACTIONS)
        credentials = self.keys["namenode"] if is_web else base64.b64encode(self.keys["system"].encode()).decode()
        headers = {"Authorization": f"Basic {credentials}", "Content-Type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        request = Request(f"https://{self.host()}{path}", data=data, headers=headers, method=method)
        with urlopen(request, context=context, timeout=30) as response:  # noqa: S310
            return json.load(response)

    def actions(self) -> dict[str, dict[str, Any]]:
        """All actions by name."""
        return {action["name"]: action for action in self.get(f"/api/v1/namespaces/_/actions?limit={PAGE}")}

    def versions(self) -> dict[str, str]:
        """The version of each action."""
        return {name: action["version"] for name, action in self.actions().items()}

    def namenode_properties(self) -> dict[str, str]:
        """The hdfs-site.xml that is mounted into λFS's NameNodes."""
        secret = self.kubectl("get", "secret", "owdev-namenode-config")
        return hadoop_properties(base64.b64decode(secret["data"]["hdfs-site.xml"]).decode())

    def namenode_property(self, name: str) -> int:
        """A numeric one of those properties."""
        return int(self.namenode_properties()[name])


def action_names(count: int) -> set[str]:
    return {f"namenode{number}" for number in range(count)}


def helm_4(site: Site) -> dict[str, str]:
    """The environment variables that make a playbook use Helm 4 instead of the lab's Helm 3."""
    return {"PATH": os.pathsep.join([str(packages.ensure(print, packages.HELM_4)), site.environment["PATH"]])}


@contextmanager
def command_lines() -> Iterator[set[str]]:
    """The command lines of all processes that run meanwhile, sampled every few milliseconds."""
    seen: set[str] = set()
    first_seen: dict[str, float] = {}

    def read_new_processes() -> None:
        """Reading all of them each time would take a quarter of a core."""
        nonlocal first_seen
        now = monotonic()
        first_seen = {pid: first_seen.get(pid, now) for pid in os.listdir("/proc") if pid.isdigit()}  # noqa: PTH208
        for pid, since in first_seen.items():
            if now - since < EXEC_SECONDS:
                with suppress(OSError):
                    seen.add(Path(f"/proc/{pid}/cmdline").read_bytes().replace(b"\0", b" ").decode(errors="replace"))

    with polling(read_new_processes, 0.02):
        yield seen
