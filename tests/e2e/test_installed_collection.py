"""The installed collection deploys with the newest Ansible, by the steps of docs/installation.md.

The operator is not root, cannot write to the collection, and has a shell that was set up for other work.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.e2e.harness import releases
from tests.e2e.harness.packaging import COLLECTION, UNREACHABLE, run
from tests.e2e.harness.result import Result, Task
from tests.e2e.harness.shell import as_typed
from tests.e2e.harness.site import Site, program, running_site
from tests.e2e.harness.takeover import CREATE_FILES, assert_serves_files, contents, volumes
from tests.e2e.harness.unprivileged import Operator, unprivileged_operator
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
    with unprivileged_operator(site, **SETTINGS) as created:
        run(created.home, program("uv"), "venv", "--seed", "--python", str(created.python), str(created.venv))
        run(created.home, str(created.venv / "bin/pip"), "install", "ansible")
        yield created


def install(operator: Operator, source: str, name: str) -> Path:
    """Install the collection as root; returns the collections path."""
    target = operator.home / name
    own = {"PATH": operator.environment["PATH"], "ANSIBLE_COLLECTIONS_PATH": str(target)}
    run(operator.home, "ansible-galaxy", "collection", "install", source, **own)
    run(operator.home, str(operator.venv / "bin/pip"), "install", "-r", str(target / COLLECTION / "requirements.in"))
    assert operator.run(["find", str(target), "-writable"]).succeeded().output == ""
    return target


def deploy(operator: Operator, collections: Path, log: Path, *arguments: str, **variables: str) -> Result:
    command = as_typed(
        'ansible-playbook -i "$collection/inventory/lambdafs.aws_ec2.yml" -e @settings.yml lambdafs.cluster.site',
        after=arguments,
    )
    own = {"collection": str(collections / COLLECTION), "ANSIBLE_COLLECTIONS_PATH": str(collections)}
    # A connection that an earlier run left open would keep the VM's earlier environment
    own["ANSIBLE_SSH_CONTROL_PATH_DIR"] = str(operator.home / ".ssh" / log.stem)
    own["ANSIBLE_PYTHON_INTERPRETER"] = "auto_silent"  # as in that page's ansible.cfg
    result = operator.run(command, **own | variables)
    log.write_text(result.output, encoding="utf-8")
    return result.succeeded()


def key_in_agent(operator: Operator) -> dict[str, str]:
    """Move the SSH key into the agent, behind the others; returns the settings for that."""
    private, public = operator.home / ".ssh/id_ed25519", operator.home / ".ssh/id_ed25519.pub"
    add_key(operator.environment["SSH_AUTH_SOCK"], private)
    settings = {"lambdafs_ssh_private_key_file": "", "lambdafs_ssh_public_key": public.read_text(encoding="utf-8")}
    private.unlink()
    public.unlink()
    return settings


@pytest.fixture(params=["1500f285", "8ae656e6", "755fcead", "11e569bb", "950276c2", "d2420cae", "53cfbba", "empty"])
def earlier(request: pytest.FixtureRequest, site: Site, tmp_path: Path) -> object:
    """The contents of a deployment of that release, with files and a backup; None for an empty account."""
    if request.param == "empty":
        return None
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
    site: Site, earlier: object, operator: Operator, tarball: Path, git_url: str, tmp_path: Path
) -> None:
    first = deploy(operator, install(operator, str(tarball), "from_tarball"), tmp_path / "first.log")
    if earlier:
        assert (contents(site), volumes(site)) == earlier
        assert_serves_files(site)
    else:
        assert "[SUCCESS]" in first.output
    openwhisk = Platform(site)
    actions = openwhisk.actions()

    for host in (ZOOKEEPER, DRIVER):
        site.ssh(site.instance(host), f"printf '%s_proxy={UNREACHABLE}\\n' http https | sudo tee -a /etc/environment")
        assert site.ssh(site.instance(host), "printenv https_proxy").strip() == UNREACHABLE
    from_git = install(operator, git_url, "from_git")
    second = deploy(operator, from_git, tmp_path / "second.log", **OTHER_WORK).unchanged()
    assert first.warnings_without_setting + second.warnings_without_setting == []

    # Helm loses its record, and the key is only in the agent. ZooKeeper's health is checked only after a change
    openwhisk.run("kubectl", "delete", "secrets", "--namespace=openwhisk", "--selector=owner=helm")
    changes = ("--tags", "zookeeper,openwhisk", "-e", json.dumps({"zookeeper_sync_limit": 7} | key_in_agent(operator)))
    third = deploy(operator, from_git, tmp_path / "third.log", *changes, **OTHER_WORK)
    assert "\nok: " in third.of_task(Task("Check the metrics endpoint"))
    assert openwhisk.revisions() == [(1, "deployed")]
    assert openwhisk.actions() == actions

    if earlier:
        assert_backup_passes_the_drill(site)
