"""The collection as its users get it: from a tarball, from a Git URL and as a checkout, all without Galaxy."""

from __future__ import annotations

import tarfile
from pathlib import Path

import pytest

from tests.e2e.harness.packaging import COLLECTION, run
from tests.e2e.harness.project import setup_commands
from tests.repository import ROOT

REPOSITORY_ONLY = {"Makefile", "lab", "molecule", "bench", "tools", ".ci", ".venv", ".cache", "build", "collections"}


@pytest.fixture(scope="module")
def installed(tarball: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("installed")
    run(path, "ansible-galaxy", "collection", "install", "--offline", "--collections-path", str(path), str(tarball))
    return path


def test_the_tarball_contains_the_collection_and_no_development_files(tarball: Path) -> None:
    with tarfile.open(tarball) as archive:
        top_level = {Path(name).parts[0] for name in archive.getnames()}
    assert {"roles", "playbooks", "plugins", "meta", "README.md", "COPYING"} <= top_level
    assert top_level & REPOSITORY_ONLY == set()


def test_installing_from_git_and_from_the_tarball_gives_the_same_files(
    git_url: str, installed: Path, tmp_path: Path
) -> None:
    run(tmp_path, "ansible-galaxy", "collection", "install", git_url, ANSIBLE_COLLECTIONS_PATH=str(tmp_path))
    assert content(tmp_path) == content(installed)


def content(path: Path) -> dict[Path, bytes]:
    """The files of an installed collection, except the manifest, which records the build time."""
    root = path / COLLECTION
    files = [file for file in root.rglob("*") if file.is_file() and file.name not in ("FILES.json", "MANIFEST.json")]
    return {file.relative_to(root): file.read_bytes() for file in files}


@pytest.mark.parametrize("playbook", ["site", "teardown", "status"])
def test_the_installed_playbooks_run_by_name(installed: Path, playbook: str) -> None:
    environment = {"ANSIBLE_COLLECTIONS_PATH": str(installed)}
    run(installed, "ansible-playbook", f"lambdafs.cluster.{playbook}", "--syntax-check", **environment)
    listed = run(installed, "ansible-playbook", f"lambdafs.cluster.{playbook}", "--list-tasks", **environment)
    assert "tasks:" in listed


def test_a_project_directory_has_the_configuration_of_a_checkout(installed: Path, tmp_path: Path) -> None:
    run(tmp_path, "bash", "-ec", setup_commands(), collection=str(installed / COLLECTION))
    project = tmp_path / "my-project"
    dump = ("ansible-config", "dump", "--only-changed", "--type", "all")
    dumped = run(project, *dump, ANSIBLE_COLLECTIONS_PATH=str(installed))
    assert "pipelining" in dumped
    assert dumped.replace(str(project), str(ROOT)) == run(ROOT, *dump, ANSIBLE_COLLECTIONS_PATH=str(installed))
    assert (project / "inventory/lambdafs.aws_ec2.yml").is_file()
    assert (project / "inventory/group_vars/aws_ec2.yml").is_file()


def test_the_installed_modules_are_documented(installed: Path) -> None:
    modules = [path.stem for path in (ROOT / "plugins" / "modules").glob("*.py") if path.stem != "__init__"]
    names = [f"lambdafs.cluster.{name}" for name in modules]
    printed = run(installed, "ansible-doc", *names, ANSIBLE_COLLECTIONS_PATH=str(installed))
    assert [name for name in names if name not in printed] == []


def test_a_checkout_runs_without_being_installed(checkout: Path) -> None:
    assert "tasks:" in run(checkout, "ansible-playbook", "-i", "localhost,", "site.yml", "--list-tasks")
