"""The execution environment: all that ansible-builder collects for it resolves to the locked versions."""

from __future__ import annotations

import re
import shlex
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest
import yaml
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.repository import ROOT

BUILDER = str(Path(sys.executable).with_name("ansible-builder"))
DEFINITION = yaml.safe_load((ROOT / "execution-environment.yml").read_text(encoding="utf-8"))
LOCK = (ROOT / "requirements.txt").read_text(encoding="utf-8")
PYTHON = "3.15"
"""Of the base image."""


def run(*command: str | Path, cwd: Path = ROOT) -> str:
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def on_the_image(lines: list[str]) -> list[Requirement]:
    """The requirements that apply to the base image's Python."""
    environment = {"python_full_version": f"{PYTHON}.0", "python_version": PYTHON}
    found = [Requirement(text) for line in lines if (text := line.partition("#")[0].strip())]
    return [one for one in found if one.marker is None or one.marker.evaluate(environment)]


def names(lines: list[str]) -> set[str]:
    return {canonicalize_name(one.name) for one in on_the_image(lines)}


def lines_of(path: Path) -> list[str]:
    return path.read_text(encoding="utf-8").splitlines()


@pytest.fixture(scope="module")
def context(tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("context")
    # The default name depends on whether Podman is installed
    run(BUILDER, "create", "--context", directory, "--output-filename", "Containerfile")
    return directory


@pytest.fixture(scope="module")
def constraints(context: Path) -> Path:
    """The file that constrains pip, from the steps that precede its first run."""
    steps = (context / "Containerfile").read_text(encoding="utf-8").partition("pip_install")[0]
    steps = steps.replace("/etc/lambdafs/", f"{context}/")
    run("cp", *re.search(r"^COPY (_build/locks/.*)", steps, re.MULTILINE)[1].split(), cwd=context)
    run("sh", "-c", re.search(r"^RUN (sed .*)", steps, re.MULTILINE)[1])
    return Path(re.search(r"^ENV PIP_CONSTRAINT=(.*)", steps, re.MULTILINE)[1])


@pytest.fixture(scope="module")
def collected(context: Path) -> dict[str, list[str]]:
    """The Python and system packages that the image's own step collects from our files and the other collections."""
    for entry in yaml.safe_load((context / "_build/requirements.yml").read_text(encoding="utf-8"))["collections"]:
        path = Path("ansible_collections", *entry["name"].split("."))
        (context / path).parent.mkdir(parents=True, exist_ok=True)
        (context / path).symlink_to(sysconfig.get_path("purelib") / path, target_is_directory=True)
    (step,) = (line for line in lines_of(context / "Containerfile") if "introspect.py" in line)
    options = [word for word in shlex.split(step) if word.startswith("--") and not word.startswith("--write")]
    script = "scripts/introspect.py"
    return yaml.safe_load(run(sys.executable, script, "introspect", *options, context, cwd=context / "_build"))


def test_all_that_is_collected_resolves_to_the_locked_versions(collected, constraints: Path) -> None:
    assert names(collected["python"]) - names(lines_of(constraints)) == set(), "lock them, or exclude them"
    # Without an index, pip resolves from this environment, which has the locked versions
    wanted = [str(one) for one in on_the_image(collected["python"])]
    wanted += [DEFINITION["dependencies"][name]["package_pip"] for name in ("ansible_core", "ansible_runner")]
    run(sys.executable, "-m", "pip", "--isolated", "install", "--dry-run", "--no-index", "-c", constraints, *wanted)


def test_the_image_has_the_libraries_but_not_the_collections_of_the_package_ansible(collected) -> None:
    assert names(collected["python"]) >= names(lines_of(ROOT / "requirements-libraries.in"))
    assert "ansible" not in names(collected["python"])


def test_the_image_needs_only_the_system_packages_that_the_collection_uses(collected) -> None:
    for_fedora = [line for line in collected["system"] if re.search(r"\[platform:(rpm|fedora|redhat)\b", line)]
    assert {line.split()[0] for line in for_fedora} == {"git-core", "helm", "openssh-clients", "openssl", "rsync"}


def test_each_locked_package_has_one_constraint(constraints: Path) -> None:
    locked = on_the_image(re.findall(r"^(\w.*) \\$", LOCK, re.MULTILINE))
    assert on_the_image(lines_of(constraints)) == locked
    assert len(locked) == len({one.name for one in locked}), "pip cannot satisfy two versions of one package"


def test_the_collection_names_its_requirements_for_other_images() -> None:
    found = yaml.safe_load(run(BUILDER, "introspect", "collections"))
    # The base of every execution environment brings PyYAML
    assert names(found["python"]) == names(lines_of(ROOT / "requirements-libraries.in")) - {"pyyaml"}
    assert {"openssh-clients", "git-core", "helm"} <= {line.split()[0] for line in found["system"]}


@pytest.mark.parametrize("name", ["galaxy", "python", "system"])
def test_the_files_that_the_collection_names_exist(name: str) -> None:
    metadata = yaml.safe_load((ROOT / "meta/execution-environment.yml").read_text(encoding="utf-8"))
    assert (ROOT / metadata["dependencies"][name]).is_file()
