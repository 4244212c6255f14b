"""Pods on real kubelets, with images made from Debian's packages."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from lab import mmdebstrap
from lab.node import archives, software
from tests.e2e.lab_under_test import wait_for
from tests.e2e.openwhisk import Platform
from tests.e2e.site import CHECKOUT, running_site

pytestmark = pytest.mark.e2e

BUSYBOX = "busybox:latest"
CLUSTER = """\
- hosts: localhost
  gather_facts: false
  vars: {preflight_zones: [us-east-1b, us-east-1c]}
  roles: [lambdafs.cluster.aws_network, lambdafs.cluster.aws_eks]
  tasks:
    - ansible.builtin.import_role: {name: lambdafs.cluster.aws_eks, tasks_from: finish.yml}
"""


def host_settings():
    """What a kubelet and kube-proxy would change."""
    names = ("kernel/panic", "kernel/panic_on_oops", "vm/overcommit_memory", "kernel/keys/root_maxkeys")
    return {name: Path("/proc/sys", name).read_text(encoding="ascii") for name in names}


@pytest.fixture(scope="module")
def images(tmp_path_factory):
    """The lab's directory of archives. Tests can add others."""
    directory = tmp_path_factory.mktemp("images")
    root = mmdebstrap.once(
        "bookworm", directory / "root", ["busybox-static"], lambda *_, **__: None, *mmdebstrap.EXTRACT
    )
    subprocess.run(["chroot", root, "/bin/busybox", "--install", "-s", "/bin"], check=True)
    layer = subprocess.run(["tar", "-cC", root, "bin", "tmp"], capture_output=True, check=True).stdout
    archives.write(directory / "busybox.tar", BUSYBOX, layer, ["sh"])
    return directory


@pytest.fixture(scope="module")
def site(tmp_path_factory, images):
    """An EKS cluster with a core node and an invoker node, and no VM."""
    root, before = tmp_path_factory.mktemp("nodes"), host_settings()
    settings = ("@lab/node/settings.yml", f"aws_eks_check_image={software.IDLE_IMAGE}")
    chart = str(CHECKOUT / "lab/charts/openwhisk")
    with running_site("nodes", root, *settings, NODES="real", IMAGES=str(images), CHART=chart) as site:
        (root / "cluster.yml").write_text(CLUSTER, encoding="utf-8")
        site.play(str(root / "cluster.yml")).succeeded()
        yield site
    assert host_settings() == before


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


def test_a_pod_reaches_a_service_on_another_node_by_its_name(platform):
    def run(role, script, *options):
        node = f'{{"spec": {{"nodeSelector": {{"openwhisk-role": "{role}"}}}}}}'
        pod = (role, f"--image={BUSYBOX}", f"--overrides={node}", "--restart=Never", *options)
        platform.run("kubectl", "run", *pod, "--", "sh", "-c", script)

    run("core", "echo served >index.html; httpd -f", "--expose", "--port=80")
    run("invoker", "until wget -qO- http://core; do sleep 1; done")
    wait_for(lambda: "Completed" in platform.run("kubectl", "get", "pod", "invoker"), "a response")
    assert "served" in platform.run("kubectl", "logs", "invoker")
