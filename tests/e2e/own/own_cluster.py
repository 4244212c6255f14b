"""The role eks_openwhisk alone, on the Kubernetes cluster of the user's own machines."""

from __future__ import annotations

import json
import os
import sys
import threading
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from unittest.mock import patch

from lab import own_machines, process
from lab.kubernetes import addresses, packages
from lab.kubernetes.api import Api
from lab.kubernetes.control_plane import MARKER, ControlPlane
from lab.machines import routes
from lab.settings import LabSettings
from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.result import Result
from tests.e2e.harness.shell import extra_vars, run
from tests.e2e.harness.site import free_port
from tests.e2e.harness.subnets import free_subnet

INSTALL = "preflight check_cluster main"
"""The entry points in the order of site.yml."""


@dataclass(frozen=True)
class OwnCluster:
    """A cluster, and a checkout with the settings for it."""

    lab: LabSettings
    plane: ControlPlane
    root: Path
    environment: Mapping[str, str]

    @property
    def api(self) -> Api:
        return Api(self.plane.endpoint, self.plane.files)

    @property
    def state(self) -> Path:
        return self.root / "state/openwhisk"

    def play(self, entry_points: str, *options: str, **settings: object) -> Result:
        """Run entry points of the role."""
        tasks = [
            {"ansible.builtin.import_role": {"name": "lambdafs.cluster.eks_openwhisk", "tasks_from": f"{name}.yml"}}
            for name in entry_points.split()
        ]
        playbook = self.root / "role.yml"
        play = {"hosts": "localhost", "gather_facts": False, "roles": ["lambdafs.cluster.values"], "tasks": tasks}
        playbook.write_text(json.dumps([play]), encoding="utf-8")
        given = {
            "ansible_python_interpreter": sys.executable,
            "lambdafs_cloud": "none",
            "lambdafs_size": "trial",
            "lambdafs_region": "",
            "lambdafs_state_dir": str(self.state.parent),
            "lambdafs_kubeconfig": str(self.plane.kubeconfig),
            "eks_openwhisk_iam_certificate": False,
            "eks_openwhisk_ingress_type": "NodePort",
            "eks_openwhisk_affinity": False,
            "eks_openwhisk_chart_git": "",
            "eks_openwhisk_chart": str(self.root / "checkout/lab/charts/openwhisk"),
        }
        command = ["ansible-playbook", "--inventory=localhost,", "--connection=local", str(playbook), *options]
        return run([*command, *extra_vars(json.dumps(given | settings))], self.root / "checkout", self.environment)

    def kubectl(self, arguments: str) -> str:
        """The output of a command in OpenWhisk's namespace, unless it names another."""
        command = ["kubectl", f"--kubeconfig={self.plane.kubeconfig}", "--namespace=openwhisk", *arguments.split()]
        return run(command, self.root, self.environment).succeeded().output

    @contextmanager
    def other_cluster(self) -> Iterator[ControlPlane]:
        """A second control plane, without nodes."""
        other = replace(self.plane, directory=self.root / "other", address=str(self.lab.network[200]), children={})
        try:
            other.start(threading.Event().wait, Api(other.endpoint, other.files))
            yield other
        finally:
            other.stop()


@contextmanager
def own_cluster(root: Path) -> Iterator[OwnCluster]:
    """A running cluster with two emulated nodes."""
    with ExitStack() as stack:
        programs = packages.ensure(lambda _line: None)
        stack.enter_context(patch.dict(os.environ, XDG_STATE_HOME=str(root)))
        lab = LabSettings(f"cluster-{os.getpid()}", stack.enter_context(free_subnet()), free_port())
        routes.fence(lab.subnet)
        stack.callback(routes.unfence, lab.subnet)
        stack.callback(lambda: addresses.release(lab.name, *addresses.held(lab.name)))
        stack.callback(process.end_marked, MARKER, str(lab.files.clusters / "own"))
        plane = stack.enter_context(own_machines._cluster(lab, programs))
        checkout = copy_checkout(root / "checkout")
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("AWS_", "KUBE", "LAMBDAFS_"))}
        environment = kept | {
            "PATH": os.pathsep.join([str(Path(sys.executable).parent), str(programs), os.environ["PATH"]]),
            "ANSIBLE_CONFIG": str(checkout / "ansible.cfg"),
            "ANSIBLE_STDOUT_CALLBACK": "default",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_ENDPOINT_URL": "http://127.0.0.1:9",
        }
        yield OwnCluster(lab, plane, root, environment)
