"""Pods on real kubelets, with images made from Debian's packages.

The tests of the release build on each other, in the order in which they stand.
"""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

import pytest

from lab.node import archives, software
from lab.software import mmdebstrap
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.site import CHECKOUT, running_site
from tests.e2e.services.crashing_chart import EXCEPTION, TRIGGER, write_chart
from tests.e2e.services.openwhisk import Platform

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
RELEASE = """\
- hosts: localhost
  gather_facts: false
  tasks:
    - ansible.builtin.import_role: {name: lambdafs.cluster.eks_openwhisk, tasks_from: %s}
"""
BROKEN = {"zookeeper": {"broken": True}}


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
    with running_site("nodes", root, *settings, ndb=False, NODES="real", IMAGES=str(images), CHART=chart) as site:
        (root / "cluster.yml").write_text(CLUSTER, encoding="utf-8")
        site.play(str(root / "cluster.yml")).succeeded()
        yield site
    assert host_settings() == before


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


@pytest.fixture(scope="module")
def run_role(site, tmp_path_factory):
    """Runs eks_openwhisk with the crashing chart, which has no API. Settings are given without the role's prefix."""
    common = {
        "chart": str(write_chart(tmp_path_factory.mktemp("chart"))),
        "chart_git": "",
        "chart_repository": "",
        "runtimes": {"java": [{"kind": "generic-namenode:10", "image": {"name": "busybox", "tag": "latest"}}]},
        "image_check": False,
        "ingress_type": "NodePort",
        "iam_certificate": False,
        "api_host": "127.0.0.1:9",
        "client": "localhost",
        "timeout": 600,
    }

    def run(tasks="main.yml", **settings):
        playbook = Path(site.state_root, "release.yml")
        playbook.write_text(RELEASE % tasks, encoding="utf-8")
        variables = {f"eks_openwhisk_{name}": value for name, value in (common | settings).items()}
        return site.play(str(playbook), "-e", json.dumps(variables))

    return run


def container(platform, pod):
    return platform.kubectl("get", "pod", pod)["status"]["containerStatuses"][0]


def test_a_pod_reaches_a_service_on_another_node_by_its_name(platform):
    def run(role, script, *options):
        node = f'{{"spec": {{"nodeSelector": {{"openwhisk-role": "{role}"}}}}}}'
        pod = (role, f"--image={BUSYBOX}", f"--overrides={node}", "--restart=Never", *options)
        platform.run("kubectl", "run", *pod, "--", "sh", "-c", script)

    run("core", "echo served >index.html; httpd -f", "--expose", "--port=80")
    run("invoker", "until wget -qO- http://core; do sleep 1; done")
    wait_for(lambda: "Completed" in platform.run("kubectl", "get", "pod", "invoker"), "a response")
    assert "served" in platform.run("kubectl", "logs", "invoker")


def test_a_crash_loop_ends_the_install_early_and_its_log_outlives_the_uninstall(run_role, platform):
    result = run_role(values=BROKEN).failed(EXCEPTION, "code 3", "wait-for-zookeeper")
    assert result.errors.index(EXCEPTION) < result.errors.index("owdev-kafka-0")
    assert platform.kubectl("get", "statefulsets")["items"] == []
    (file,) = (platform.state / "support").iterdir()
    saved = file.read_text(encoding="utf-8")
    assert str(file) in result.errors
    assert max(map(int, re.findall(r"restartCount: (\d+)", saved))) < 6, "the timeout allows 6 restarts"
    for text in ("using (hidden)", "BackOff", "\nowdev-runtime-images-", "\nowdev-namenode-logs-"):
        assert text in saved
    assert platform.keys["database"] not in saved + result.output


def test_both_daemon_sets_run_and_an_actions_log_outlives_its_pod(run_role, platform):
    run_role().succeeded()
    for name in ("owdev-runtime-images", "owdev-namenode-logs"):
        (pod,) = platform.kubectl("get", "pods", f"--selector=release=owdev,name={name}")["items"]
        assert [(one["ready"], one["restartCount"]) for one in pod["status"]["containerStatuses"]] == [(True, 0)]
    node = pod["spec"]["nodeName"]
    action = {"name": "user-action", "image": BUSYBOX, "command": ["echo", "last words"]}
    overrides = json.dumps({"spec": {"nodeName": node, "containers": [action]}})
    platform.kubectl("run", "action", f"--image={BUSYBOX}", "--restart=Never", f"--overrides={overrides}")

    def kept(file):
        return platform.run("kubectl", "get", "--raw", f"/api/v1/nodes/{node}/proxy/logs/lambdafs/openwhisk/{file}")

    file = wait_for(lambda: kept("index").split()[3:], "the link to the log")[-1]
    wait_for(lambda: kept(file), "the action's output")
    platform.run("kubectl", "delete", "pod", "action", "--namespace=openwhisk")
    assert "last words" in kept(file)


def test_an_invoker_that_crashes_after_helm_has_returned_is_quoted(run_role, platform):
    platform.run("kubectl", "exec", "--namespace=openwhisk", "owdev-invoker-0", "--", "touch", TRIGGER)
    wait_for(lambda: container(platform, "owdev-invoker-0")["restartCount"], "a crash")
    run_role("verify.yml", load_balancer_timeout=0).failed("owdev-invoker-0", EXCEPTION)
    run_role(probe_timeout=3).failed("owdev-invoker-0", EXCEPTION)


def test_an_upgrade_replaces_the_crashing_pod_of_the_old_revision(run_role, platform):
    run_role(invoker_heap_mb=300).succeeded()
    assert container(platform, "owdev-invoker-0")["restartCount"] == 0


def test_a_rollback_replaces_the_crashing_pod_of_the_failed_revision(run_role, platform):
    run_role(invoker_heap_mb=300, values=BROKEN, timeout=30).failed("owdev-zookeeper-0", EXCEPTION)
    assert [status for _number, status in platform.revisions()[-2:]] == ["failed", "deployed"]
    assert container(platform, "owdev-zookeeper-0")["ready"]
