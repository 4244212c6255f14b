"""A researcher compares two jars along a property, and a colleague repeats that from a copy of the results.

Each has an AWS account and the installed collection, and is not root. The second test needs the results of the first.
"""

from __future__ import annotations

import csv
import re
import shlex
import shutil
import tarfile
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from lab.hadoop import behavior, namenode_image, packing
from tests.e2e.harness.packaging import run
from tests.e2e.harness.project import Project, install, with_ansible
from tests.e2e.harness.result import Result
from tests.e2e.harness.site import Site, running_site
from tests.e2e.services.builds import write_bundle, write_jar
from tests.e2e.services.experiments import FEW_FILES, ONE_SHORT_RUN, results, table
from tests.e2e.services.openwhisk import Platform

pytestmark = pytest.mark.e2e

SETTINGS = {"lambdafs_size": "trial", "lambdafs_zookeeper_count": 1}
EXCEPTION = "java.lang.IllegalStateException: serverless.my.knob"
JVM_OPTION = "-Xss768k"
SWEEP = (
    "systems: [lambdafs, hopsfs]\nclients: 0\noperations: [write]\naxis: {serverless.my.knob: [1, 4]}\n"
    f"variants: {{baseline: , slow: {{jar: jars/slow.jar}}}}\n{ONE_SHORT_RUN}{FEW_FILES}"
)


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    with running_site("colleague", tmp_path, ADDON_SECONDS="0") as created:
        yield created


@pytest.fixture(scope="module")
def published(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Where the researcher leaves a copy of the results for a colleague."""
    return tmp_path_factory.mktemp("published") / "copy"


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


def install_matplotlib(project: Project) -> None:
    """requirements.in lacks it, and draw.py fails without it."""
    run(project.directory, str(project.operator.venv / "bin/pip"), "install", "--no-compile", "matplotlib")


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
    install_matplotlib(project)
    project.shell("python scripts/draw.py copy --output paper").succeeded()
    figure = (project.directory / "paper/figure.svg").read_text(encoding="utf-8")
    assert all(name in figure for name in ("λFS", "HopsFS", "serverless.my.knob"))


def test_a_researcher_compares_two_jars(site: Site, tarball: Path, published: Path, tmp_path: Path) -> None:
    with with_ansible(site, **SETTINGS) as researcher:
        project = Project(researcher, install(researcher, str(tarball), "from_tarball"), tmp_path).create()
        project.shell("ansible-playbook lambdafs.cluster.site").succeeded()
        bundle = write_bundle(tmp_path / "bundle", namenode_ms=1, properties=["serverless.my.knob"])
        try_jars(project, bundle, Platform(site))
        sweep_and_draw(site, project, published)


def test_a_colleague_repeats_the_experiment_in_an_empty_account(
    site: Site, tarball: Path, published: Path, tmp_path: Path
) -> None:
    """The colleague has a read-only copy of the results, and no setting but those of the lab."""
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
        install_matplotlib(project)
        assert project.shell(draw).succeeded().output.count("slow") > 1


def conditions(directory: Path) -> list[list[str]]:
    """What each run of an experiment measured."""
    columns = ("system", "build", "operation", "axis", "axis_value", "clients", "threads", "settings", "namenode_limit")
    with (directory / "results.csv").open(encoding="utf-8", newline="") as lines:
        return sorted([row[name] for name in columns] for row in csv.DictReader(lines))
