"""OpenWhisk's release under the real Helm 3 and Helm 4: install, takeover, rollback and removal.

The tests of this module share one lab and build on each other, in the order in which they stand.
"""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from tests.e2e.harness.result import Result
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import CHECKOUT, Site
from tests.e2e.services.openwhisk import Platform, helm_4

pytestmark = pytest.mark.e2e

CHART = CHECKOUT / "lab/charts/openwhisk"
WITH_THE_JOB = "eks_openwhisk_event_providers=true"
ACTION = "/api/v1/namespaces/_/actions/kept"
PLAYBOOK = """\
- hosts: localhost
  gather_facts: false
  roles: [lambdafs.cluster.values]
  tasks:
    - ansible.builtin.import_role: {name: lambdafs.cluster.eks_openwhisk, tasks_from: inspect.yml}
    - ansible.builtin.import_role: {name: lambdafs.cluster.eks_openwhisk, tasks_from: %s}
"""


@pytest.fixture(scope="module")
def site(without_hopsfs: Site) -> Site:
    return without_hopsfs


@pytest.fixture(scope="module")
def platform(site: Site) -> Platform:
    return Platform(site)


@pytest.fixture(scope="module")
def working_job(tmp_path_factory: pytest.TempPathFactory) -> tuple[str, str]:
    """Settings for a release that has a completed install-packages Job, as earlier versions installed it."""
    chart = shutil.copytree(CHART, tmp_path_factory.mktemp("chart") / "openwhisk")
    job = chart / "templates/install-packages-job.yaml"
    job.write_text(job.read_text(encoding="utf-8").replace("/fail", "/work"), encoding="utf-8")
    return f"eks_openwhisk_chart={chart}", WITH_THE_JOB


def run_role(site: Site, helm: int, *settings: str, tasks: str = "main.yml", check: bool = False) -> Result:
    """Run the role that manages the release, with this major version of Helm."""
    playbook = Path(site.state_root, "release.yml")
    playbook.write_text(PLAYBOOK % tasks, encoding="utf-8")
    chart = json.dumps({"eks_openwhisk_chart_git": "", "eks_openwhisk_chart": str(CHART)})
    arguments = extra_vars(chart, *settings) + (["--check"] if check else [])
    return site.play(str(playbook), *arguments, environment=helm_4(site) if helm == 4 else {})


def releases(platform: Platform) -> str:
    return platform.run("helm", "list", "--all", "--all-namespaces", "--short")


def jobs(platform: Platform) -> list[str]:
    return [job["metadata"]["name"] for job in platform.kubectl("get", "jobs")["items"]]


def identities(platform: Platform) -> set[str]:
    """The running pods and the volume claims."""
    found = platform.kubectl("get", "pods,pvc")["items"]
    return {item["metadata"]["uid"] for item in found if item["status"]["phase"] in {"Running", "Bound"}}


def test_helm_4_removes_the_release(site: Site, platform: Platform) -> None:
    run_role(site, 4, tasks="remove.yml").succeeded()
    assert releases(platform) == ""


def test_a_failing_job_fails_the_install_if_the_event_providers_need_it(site: Site, platform: Platform) -> None:
    run_role(site, 4, WITH_THE_JOB, "eks_openwhisk_timeout=40").failed("Job owdev-install-packages")
    assert releases(platform) == ""


def test_helm_4_installs_without_the_job_and_helm_3_changes_nothing(site: Site, platform: Platform) -> None:
    run_role(site, 4).succeeded()
    assert platform.revisions() == [(1, "superseded"), (2, "deployed")]
    assert jobs(platform) == []
    assert run_role(site, 3).succeeded().changed == {"localhost": 0}


def test_helm_4_takes_over_a_release_of_helm_3_unchanged(
    site: Site, platform: Platform, working_job: tuple[str, str]
) -> None:
    run_role(site, 4, tasks="remove.yml").succeeded()
    run_role(site, 3, *working_job).succeeded()
    assert jobs(platform) == ["owdev-install-packages"]
    assert run_role(site, 4, *working_job).succeeded().changed == {"localhost": 0}
    assert platform.revisions() == [(1, "superseded"), (2, "deployed")]


def test_an_upgrade_deletes_the_job_and_keeps_the_database(site: Site, platform: Platform) -> None:
    platform.send("PUT", ACTION, {"exec": {"kind": "nodejs:default", "code": "function main() {}"}})
    before = identities(platform)
    assert run_role(site, 4, check=True).succeeded().changed == {"localhost": 1}
    run_role(site, 4).succeeded()
    assert platform.revisions()[-1] == (3, "deployed")
    assert jobs(platform) == []
    assert identities(platform) == before
    assert platform.get(ACTION)["name"] == "kept"


@pytest.mark.parametrize(
    ("helm", "setting", "pod"),
    [
        (4, "eks_openwhisk_invoker_image=lab.local/fail:1", "owdev-invoker-0"),
        (3, json.dumps({"eks_openwhisk_values": {"lambdafsQueue": {"imageName": "lab.local/fail"}}}), "owdev-nginx-"),
    ],
    ids=["invoker", "queue"],
)
def test_a_failed_upgrade_is_rolled_back(site: Site, platform: Platform, helm: int, setting: str, pod: str) -> None:
    good, _status = platform.revisions()[-1]
    failed = run_role(site, helm, setting, "eks_openwhisk_timeout=20")
    failed.failed(f"pod {pod}", f"revision {good}")
    assert platform.revisions()[-2:] == [(good + 1, "failed"), (good + 2, "deployed")]
    assert platform.get(ACTION)["name"] == "kept"


def test_a_failed_release_fails_verify_and_is_finished_by_the_tag_namenodes(site: Site, platform: Platform) -> None:
    """Ctrl-C leaves this status, also after Helm has changed every object."""
    site.play("site.yml", "--tags", "openwhisk").succeeded()
    platform.set_status("failed")
    site.play("playbooks/verify.yml", "--tags", "openwhisk").failed("owdev", "failed")
    site.play("site.yml", "--tags", "namenodes").succeeded()
    assert platform.revisions()[-1][1] == "deployed"
