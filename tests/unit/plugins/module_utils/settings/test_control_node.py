"""What preflight reports about the control node."""

from __future__ import annotations

import shlex
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.control_node import missing_requirements

from tests.repository import ROOT


@pytest.fixture(autouse=True)
def only_git_is_installed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "git").touch(mode=0o755)
    monkeypatch.setenv("PATH", str(tmp_path))


def test_nothing_is_reported_if_everything_is_installed() -> None:
    assert missing_requirements(["git"], ["yaml"]) == []


def test_everything_missing_is_reported_with_each_remedy_once() -> None:
    ssh, helm, pip = missing_requirements(["git", "ssh", "ssh-keygen", "helm", "aws"], ["yaml", "not_installed"])
    assert ssh.startswith("the program ssh, the program ssh-keygen: install the package openssh-client")
    assert helm.startswith("the program helm: install Helm 3 or 4")
    assert pip.startswith("the program aws, the Python package not_installed: run ")
    assert " pip install " in pip
    assert shlex.split(pip)[-2:] == ["-r", str(ROOT / "requirements.in")]


def test_a_program_given_by_path_need_not_be_on_the_path(tmp_path: Path) -> None:
    (tmp_path / "venv").mkdir()
    (tmp_path / "venv/aws").touch(mode=0o755)
    assert missing_requirements([str(tmp_path / "venv/aws")], []) == []
