"""The installed collection takes over a deployment with the newest Ansible, by the steps of docs/installation.md.

The operator is not root, cannot write to the collection, and has a shell that was set up for other work.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.e2e.harness import releases
from tests.e2e.harness.journals import failing
from tests.e2e.harness.packaging import UNREACHABLE
from tests.e2e.harness.project import Project, install, with_ansible
from tests.e2e.harness.result import Result, Task
from tests.e2e.harness.site import Site, running_site
from tests.e2e.harness.takeover import CREATE_FILES, assert_serves_files, contents, volumes
from tests.e2e.harness.unprivileged import Operator
from tests.e2e.services.backups import BACKUP, insert
from tests.e2e.services.database import sql
from tests.e2e.services.drivers import DRIVER, on_driver
from tests.e2e.services.links import ZOOKEEPER
from tests.e2e.services.openwhisk import Platform
from tests.e2e.services.writers import Writers
from tests.ssh_agent import add_key

SETTINGS = {"lambdafs_size": "trial", "lambdafs_zookeeper_count": 1}
ROWS = 900
OTHER_WORK = {"HELM_DRIVER": "configmap", "HELM_KUBECONTEXT": "another", "GIT_DIR": "another.git"}


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    # Earlier releases wait until an add-on's status has recovered
    with running_site("install", tmp_path, f"backup_location={tmp_path}/backups", ADDON_SECONDS="0") as created:
        yield created


@pytest.fixture
def operator(site: Site) -> Iterator[Operator]:
    with with_ansible(site, **SETTINGS) as created:
        yield created


def deploy(project: Project, *arguments: str, **variables: str) -> Result:
    return project.shell("ansible-playbook lambdafs.cluster.site", *arguments, **variables).succeeded()


def key_in_agent(operator: Operator) -> dict[str, str]:
    """Move the SSH key into the agent, behind the others; returns the settings for that."""
    private, public = operator.home / ".ssh/id_ed25519", operator.home / ".ssh/id_ed25519.pub"
    add_key(operator.environment["SSH_AUTH_SOCK"], private)
    settings = {"lambdafs_ssh_private_key_file": "", "lambdafs_ssh_public_key": public.read_text(encoding="utf-8")}
    private.unlink()
    public.unlink()
    return settings


@pytest.fixture(
    params=[
        releases.LAST,
        "164135a8",
        "1500f285",
        "8ae656e6",
        "755fcead",
        "11e569bb",
        "950276c2",
        "d2420cae",
        "53cfbba",
    ]
)
def earlier(request: pytest.FixtureRequest, site: Site, tmp_path: Path) -> object:
    """The contents of a deployment of that release, with files and a backup."""
    # The permission check of 0.2.0 fails against the IAM policy simulator
    settings = json.dumps(SETTINGS | {"preflight_check_rights": request.param != "53cfbba"})
    released = releases.checked_out(site, request.param, tmp_path / "released")
    released.play("site.yml", "-e", settings).succeeded()
    on_driver(site, CREATE_FILES)
    insert(site, "saved", ROWS)
    released.play(BACKUP, "-e", settings).succeeded()
    return contents(site), volumes(site)


def assert_backup_passes_the_drill(site: Site) -> None:
    with Writers(site, site.state_root, [ZOOKEEPER]).writing():
        drill = site.shell("ansible-playbook playbooks/restore.yml --tags drill").succeeded()
    compared = re.findall(r"(\d+) rows", drill.of_task(Task("Report the result of the table comparison")))
    assert compared, drill.output[-3000:]
    assert int(compared[0]) > ROWS
    assert sql(site, "SHOW DATABASES LIKE 'drill%'") == []


def test_site_deploys_or_takes_over(
    request: pytest.FixtureRequest,
    site: Site,
    earlier: object,
    operator: Operator,
    tarball: Path,
    git_url: str,
    tmp_path: Path,
) -> None:
    project = Project(operator, install(operator, str(tarball), "from_tarball"), tmp_path).create()
    first = deploy(project)
    assert (contents(site), volumes(site)) == earlier
    assert_serves_files(site)
    openwhisk = Platform(site)
    actions = openwhisk.actions()

    for host in (ZOOKEEPER, DRIVER):
        site.ssh(site.instance(host), f"printf '%s_proxy={UNREACHABLE}\\n' http https | sudo tee -a /etc/environment")
        assert site.ssh(site.instance(host), "printenv https_proxy").strip() == UNREACHABLE
    project.collections = install(operator, git_url, "from_git")
    second = deploy(project, **OTHER_WORK).unchanged()
    assert first.warnings_without_setting + second.warnings_without_setting == []

    # Helm loses its record, and the key is only in the agent. ZooKeeper's health is checked only after a change
    openwhisk.run("kubectl", "delete", "secrets", "--namespace=openwhisk", "--selector=owner=helm")
    project.configure(zookeeper_sync_limit=7, **key_in_agent(operator))
    third = deploy(project, "--tags", "zookeeper,openwhisk", **OTHER_WORK)
    assert "\nok: " in third.of_task(Task("Check the metrics endpoint"))
    assert openwhisk.revisions() == [(1, "deployed")]
    assert openwhisk.actions() == actions

    assert_backup_passes_the_drill(site)
    if request.node.callspec.params["earlier"] == releases.LAST:
        with failing("ndb-datanode"):
            project.shell("ansible-playbook playbooks/teardown.yml -e confirm_teardown=lambdafs").succeeded()
