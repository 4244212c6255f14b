"""The collection as a tarball and as a Git repository. conftest.py exports the fixtures."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

from tests.e2e.harness.checkouts import copy_checkout
from tests.repository import commit_all

# Nothing listens there, so that a request to a Galaxy server fails at once
UNREACHABLE = "http://127.0.0.1:9"
COLLECTION = Path("ansible_collections/lambdafs/cluster")


def run(directory: Path, *command: str, **environment: str) -> str:
    """Run an Ansible command in `directory` without our settings; returns what it prints."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "LAMBDAFS_"))}
    done = subprocess.run(
        command,
        cwd=directory,
        env={**inherited, "ANSIBLE_GALAXY_SERVER": UNREACHABLE, **environment},
        check=False,
        text=True,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    )
    assert done.returncode == 0, done.stdout
    return done.stdout


@pytest.fixture(scope="module")
def checkout(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return copy_checkout(tmp_path_factory.mktemp("checkout"))


@pytest.fixture(scope="module")
def tarball(checkout: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("tarball")
    run(checkout, "ansible-galaxy", "collection", "build", "--output-path", str(directory))
    [built] = directory.iterdir()
    return built


@pytest.fixture(scope="module")
def git_url(checkout: Path) -> str:
    commit_all(checkout)
    return f"git+file://{checkout}"
