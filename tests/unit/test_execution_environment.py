"""The execution environment: ansible-builder accepts its definition, and it matches the lock files."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from packaging.requirements import Requirement

from tests.repository import ROOT

BUILDER = str(Path(sys.executable).with_name("ansible-builder"))
DEFINITION = yaml.safe_load((ROOT / "execution-environment.yml").read_text(encoding="utf-8"))
LOCK = (ROOT / "requirements.txt").read_text(encoding="utf-8")
PYTHON = "3.15"
"""Of the base image."""


def ansible_builder(*arguments: str) -> str:
    done = subprocess.run([BUILDER, *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def required() -> set[str]:
    """What the collection needs at run time, except Ansible itself, which the definition pins."""
    lines = (ROOT / "requirements.in").read_text(encoding="utf-8").splitlines()
    names = {re.split(r"[ =<>;#]", line)[0] for line in lines if line.strip() and not line.startswith("#")}
    return names - {"ansible"}


def test_introspection_finds_what_the_collection_needs() -> None:
    found = yaml.safe_load(ansible_builder("introspect", "collections"))
    packages = {re.split(r"[ =<>;#]", line)[0] for line in found["python"]}
    # The base of every execution environment brings PyYAML
    assert packages == required() - {"PyYAML"}
    assert {"openssh-clients", "git-core", "helm"} <= {line.split()[0] for line in found["system"]}


def test_a_build_context_is_created(tmp_path: Path) -> None:
    # The default name depends on whether Podman is installed
    ansible_builder("create", "--context", str(tmp_path), "--output-filename", "Containerfile")
    steps = (tmp_path / "Containerfile").read_text(encoding="utf-8")
    assert f'EE_BASE_IMAGE="{DEFINITION["images"]["base_image"]["name"]}"' in steps
    assert (tmp_path / "_build/locks/requirements.txt").read_text(encoding="utf-8") == LOCK


def on_the_image(lines: list[str]) -> list[Requirement]:
    """The requirements that apply to the base image's Python."""
    environment = {"python_full_version": f"{PYTHON}.0", "python_version": PYTHON}
    return [one for one in map(Requirement, lines) if one.marker is None or one.marker.evaluate(environment)]


def test_ansible_core_is_the_one_locked_for_the_python_of_the_image() -> None:
    (locked,) = on_the_image(re.findall(r"^(ansible-core==.*) \\$", LOCK, re.MULTILINE))
    assert DEFINITION["dependencies"]["ansible_core"]["package_pip"] == f"ansible-core{locked.specifier}"


def test_pip_is_constrained_to_the_locked_versions(tmp_path: Path) -> None:
    command = next(step for step in DEFINITION["additional_build_steps"]["prepend_builder"] if "sed" in step)
    (tmp_path / "requirements.txt").write_text(LOCK, encoding="utf-8")
    subprocess.run(["sh", "-c", command.removeprefix("RUN ").replace("/tmp/", f"{tmp_path}/")], check=True)
    constraints = (tmp_path / "constraints.txt").read_text(encoding="utf-8").splitlines()
    assert all(re.fullmatch(r"==[\w.]+", str(Requirement(line).specifier)) for line in constraints)
    names = [one.name for one in on_the_image(constraints)]
    assert len(names) == len(set(names)), "pip cannot satisfy two versions of one package"
    assert {Requirement(name).name.lower() for name in required()} | {"awscrt"} <= set(names)


@pytest.mark.parametrize("name", ["galaxy", "python", "system"])
def test_the_files_that_the_collection_names_exist(name: str) -> None:
    metadata = yaml.safe_load((ROOT / "meta/execution-environment.yml").read_text(encoding="utf-8"))
    assert (ROOT / metadata["dependencies"][name]).is_file()
