"""The installed collection deploys with the newest Ansible, by the steps of docs/installation.md.

A researcher then compares two jars along a property, and a colleague repeats that from a copy of the results.
The operator is not root, cannot write to the collection, and has a shell that was set up for other work.
"""

from __future__ import annotations

import csv
import json
import re
import shlex
import shutil
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
import yaml

from lab.hadoop import behavior, namenode_image, packing
from tests.e2e.harness import releases
from tests.e2e.harness.journals import failing
from tests.e2e.harness.packaging import COLLECTION, UNREACHABLE, run
from tests.e2e.harness.project import Project
from tests.e2e.harness.result import Result, Task
from tests.e2e.harness.site import Site, program, running_site
from tests.e2e.harness.takeover import CREATE_FILES, assert_serves_files, contents, volumes
from tests.e2e.harness.unprivileged import Operator, unprivileged_operator
from tests.e2e.services.backups import BACKUP, insert
from tests.e2e.services.builds import write_bundle, write_jar
from tests.e2e.services.database import sql
from tests.e2e.services.drivers import DRIVER, on_driver
from tests.e2e.services.experiments import FEW_FILES, ONE_SHORT_RUN, results, table
from tests.e2e.services.links import ZOOKEEPER
from tests.e2e.services.openwhisk import Platform
from tests.e2e.services.writers import Writers
from tests.ssh_agent import add_key

SETTINGS = {"lambdafs_size": "trial", "lambdafs_zookeeper_count": 1}
LAST_RELEASE = "164135a8"
ROWS = 900
EXCEPTION = "java.lang.IllegalStateException: serverless.my.knob"
JVM_OPTION = "-Xss768k"
SWEEP = (
    "systems: [lambdafs, hopsfs]\nclients: 0\noperations: [write]\naxis: {serverless.my.knob: [1, 4]}\n"
    f"variants: {{baseline: , slow: {{jar: jars/slow.jar}}}}\n{ONE_SHORT_RUN}{FEW_FILES}"
)
OTHER_WORK = {"HELM_DRIVER": "configmap", "HELM_KUBECONTEXT": "another", "GIT_DIR": "another.git"}


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    # Earlier releases wait until an add-on's status has recovered
    with running_site("install", tmp_path, f"backup_location={tmp_path}/backups", ADDON_SECONDS="0") as created:
        yield created


@contextmanager
def with_ansible(site: Site, **settings: object) -> Iterator[Operator]:
    with unprivileged_operator(site, **settings) as created:
        run(created.home, program("uv"), "venv", "--seed", "--python", str(created.python), str(created.venv))
        run(created.home, str(created.venv / "bin/pip"), "install", "ansible")
        yield created


@pytest.fixture
def operator(site: Site) -> Iterator[Operator]:
    with with_ansible(site, **SETTINGS) as created:
        yield created


@pytest.fixture(scope="module")
def published(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Where the researcher leaves a copy of the results for a colleague."""
    return tmp_path_factory.mktemp("published") / "copy"


def install(operator: Operator, source: str, name: str) -> Path:
    """Install the collection as root; returns the collections path."""
    target = operator.home / name
    own = {"PATH": operator.environment["PATH"], "ANSIBLE_COLLECTIONS_PATH": str(target)}
    run(operator.home, "ansible-galaxy", "collection", "install", source, **own)
    run(operator.home, str(operator.venv / "bin/pip"), "install", "-r", str(target / COLLECTION / "requirements.in"))
    assert operator.run(["find", str(target), "-writable"]).succeeded().output == ""
    return target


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
    params=[LAST_RELEASE, "1500f285", "8ae656e6", "755fcead", "11e569bb", "950276c2", "d2420cae", "53cfbba"]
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


def try_jars(project: Project, bundle: Path, openwhisk: Platform) -> None:
    """Deploy a jar that throws an exception, and then that of the bundle with a JVM option."""
    jar = project.operator.home / "hadoop-hdfs.jar"

    def deploy_jar(content: bytes) -> Result:
        jar.write_bytes(content)
        return project.shell(
            "ansible-playbook playbooks/namenode_jar.yml -e eks_openwhisk_namenode_jar=~/hadoop-hdfs.jar"
        )

    deploy_jar(packing.jar(behavior.class_file(namenode_image.MAIN_CLASS, throws=EXCEPTION))).failed(EXCEPTION)
    project.configure(eks_openwhisk_namenode_jvm_options=[JVM_OPTION])
    with tarfile.open(bundle / "hadoop-lambdafs.tar.gz") as archive:
        (member,) = (one for one in archive if re.search(r"/hdfs/hadoop-hdfs-\d[^/]*\.jar$", one.name))
        content = archive.extractfile(member)
        assert content
        deploy_jar(content.read()).succeeded()
    assert JVM_OPTION in openwhisk.run("kubectl", "logs", "-n", "openwhisk", "-l", "user-action-pod=true", "--tail=-1")


def assert_swept(site: Site) -> None:
    rows = table(site, "knob")
    points = sorted((row["build_label"], row["axis_value"]) for row in rows if row["system"] == "lambdafs")
    assert [row["system"] for row in rows].count("hopsfs") == 1
    assert points == [("baseline", "1"), ("baseline", "4"), ("slow", "1"), ("slow", "4")]
    assert {row["system"] for row in rows if JVM_OPTION in row["settings"]} == {"lambdafs"}


def sweep_and_draw(site: Site, project: Project, copy: Path) -> None:
    experiment = "ansible-playbook playbooks/experiment.yml -e experiment_file=knob.yml"
    write_jar(project.directory / "jars/slow.jar", 5)
    (project.directory / "knob.yml").write_text(SWEEP.replace("my.knob", "my.nob"), encoding="utf-8")
    project.shell(experiment).rejected("serverless.my.knob")  # only the NameNodes' jar has it
    (project.directory / "knob.yml").write_text(SWEEP, encoding="utf-8")
    assert "5 runs" in project.shell("python scripts/check.py knob.yml").succeeded().output
    project.shell(experiment, "-e", '{"eks_openwhisk_namenode_jvm_options": []}').rejected("namenode_jvm_options")
    project.shell(experiment).succeeded()
    assert_swept(site)
    shutil.copytree(results(site, "knob"), copy)
    project.shell(f"cp -r {shlex.quote(str(results(site, 'knob').resolve()))} copy").succeeded()
    run(project.directory, str(project.operator.venv / "bin/pip"), "install", "--no-compile", "matplotlib")
    project.shell("python scripts/draw.py copy --output paper").succeeded()
    figure = (project.directory / "paper/figure.svg").read_text(encoding="utf-8")
    assert all(name in figure for name in ("λFS", "HopsFS", "serverless.my.knob"))


def test_site_deploys_or_takes_over(
    request: pytest.FixtureRequest,
    site: Site,
    earlier: object,
    operator: Operator,
    tarball: Path,
    git_url: str,
    published: Path,
    tmp_path: Path,
) -> None:
    """On the deployment of the last release, the operator also measures a change for the next test."""
    measures = request.node.callspec.params["earlier"] == LAST_RELEASE
    project = Project(operator, install(operator, str(tarball), "from_tarball"), tmp_path).create()
    first = deploy(project)
    assert (contents(site), volumes(site)) == earlier
    assert_serves_files(site)
    openwhisk = Platform(site)
    if measures:
        bundle = write_bundle(tmp_path / "bundle", namenode_ms=1, properties=["serverless.my.knob"])
        try_jars(project, bundle, openwhisk)
        sweep_and_draw(site, project, published)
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
    if measures:
        with failing("ndb-datanode"):
            project.shell("ansible-playbook playbooks/teardown.yml -e confirm_teardown=lambdafs").succeeded()


def test_a_colleague_repeats_the_experiment_in_an_empty_account(
    site: Site, tarball: Path, published: Path, tmp_path: Path
) -> None:
    """The colleague has a read-only copy of the results, and no setting but those of the lab."""
    assert published.is_dir(), f"run it after test_site_deploys_or_takes_over[{LAST_RELEASE}]"
    readme = (published / "repeat/README.md").read_text(encoding="utf-8")
    assert re.search(r"NDB \d+\.\d+\.\d+, ZooKeeper \d", " ".join(readme.split()))
    deploy_build, measure, draw = readme.partition("```console\n")[2].partition("```")[0].splitlines()
    with with_ansible(site) as colleague:
        project = Project(colleague, install(colleague, str(tarball), "from_tarball"), tmp_path).create()
        copy = shutil.copytree(published, project.directory / "copy")
        first = project.shell(deploy_build).succeeded()
        assert "[SUCCESS]" in first.output
        assert first.warnings_without_setting == []

        slow = yaml.safe_load((copy / "repeat/experiment.yml").read_text(encoding="utf-8"))["variants"]["slow"]["jar"]
        write_jar(copy / "repeat" / slow, 6)
        project.shell(measure).rejected("variant slow", Path(slow).stem)
        shutil.copy(published / "repeat" / slow, copy / "repeat" / slow)

        repeated = project.shell(
            "ansible-playbook playbooks/experiment.yml -e @copy/repeat/settings.yml"
            " -e experiment_file=copy/repeat/experiment.yml -e experiment_dir=~/repeat"
        ).succeeded()
        assert [line for line in repeated.warnings_without_setting if "original" in line] == []
        assert conditions(colleague.home / "repeat/knob") == conditions(published)
        assert project.shell(draw).succeeded().output.count("slow") > 1


def conditions(directory: Path) -> list[list[str]]:
    """What each run of an experiment measured."""
    columns = ("system", "build", "operation", "axis", "axis_value", "clients", "threads", "settings", "namenode_limit")
    with (directory / "results.csv").open(encoding="utf-8", newline="") as lines:
        return sorted([row[name] for name in columns] for row in csv.DictReader(lines))
