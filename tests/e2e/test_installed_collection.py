"""The installed collection deploys with the newest Ansible, by the steps of the README."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from lab.kubernetes import packages
from tests.e2e.packaging import COLLECTION, run
from tests.e2e.result import Result
from tests.e2e.shell import as_typed
from tests.e2e.site import SECOND, Site, program, running_site
from tests.repository import ROOT

SETTINGS = "lambdafs_size: trial\nlambdafs_zookeeper_count: 1\n"
NEWEST_ANSIBLE_NEEDS = (3, 13)
UNAVOIDABLE = "iam_role.assume_role_policy_document_raw"
"""amazon.aws.iam_role warns of this return value on every call; the roles do not use it."""


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    with running_site("install", tmp_path) as made:
        yield made


def test_site_succeeds_with_an_unpinned_ansible_and_the_steps_of_the_readme(
    site: Site, tarball: Path, git_url: str, tmp_path: Path
) -> None:
    python = sys.executable if sys.version_info >= NEWEST_ANSIBLE_NEEDS else SECOND / "python"
    venv = tmp_path / "venv"
    run(tmp_path, program("uv"), "venv", "--seed", "--python", str(python), str(venv))
    pip = str(venv / "bin/pip")
    # No program of the development environment or of the lab
    path = os.pathsep.join([str(venv / "bin"), str(packages.ensure(print, packages.HELM_4)), os.defpath])
    run(tmp_path, pip, "install", "ansible")

    def install_and_deploy(source: str, target: Path) -> Result:
        own = {"PATH": path, "ANSIBLE_COLLECTIONS_PATH": str(target)}
        run(tmp_path, "ansible-galaxy", "collection", "install", source, **own)
        run(tmp_path, pip, "install", "-r", str(target / COLLECTION / "requirements.in"))
        lab = {name: value for name, value in site.environment.items() if name.startswith(("AWS_", "LAMBDAFS_"))}
        settings = (ROOT / "inventory/lab/group_vars/all/lab.yml").read_text(encoding="utf-8") + SETTINGS
        (tmp_path / "settings.yml").write_text(settings, encoding="utf-8")
        command = as_typed(
            "ansible-playbook -i $collection/inventory/lambdafs.aws_ec2.yml -e @settings.yml lambdafs.cluster.site"
        )
        output = run(tmp_path, *command, collection=str(target / COLLECTION), **lab | own)
        (tmp_path / f"{target.name}.log").write_text(output, encoding="utf-8")
        return Result(0, output)

    first = install_and_deploy(str(tarball), tmp_path / "from_tarball")
    assert "[SUCCESS]" in first.output
    second = install_and_deploy(git_url, tmp_path / "from_git").unchanged()
    warnings = [line for line in (first.output + second.output).splitlines() if "DEPRECATION WARNING" in line]
    assert [line for line in warnings if UNAVOIDABLE not in line] == []
