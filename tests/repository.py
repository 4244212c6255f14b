"""The files of this repository, for tests that check all of them."""

from __future__ import annotations

import subprocess
import sys
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path
from types import ModuleType

ROOT = Path(__file__).resolve().parent.parent
BINARY = {".png"}
PLAYBOOK_FILES = sorted(ROOT.glob("playbooks/*.yml")) + sorted(ROOT.glob("playbooks/plays/*.yml"))


def load_program(path: str) -> ModuleType:
    """A program that a role copies to VMs, as a module."""
    spec = spec_from_file_location(Path(path).stem, ROOT / path)
    assert spec is not None and spec.loader is not None
    module = module_from_spec(spec)
    sys.modules[spec.name] = module
    spec.loader.exec_module(module)
    return module


def project_files() -> list[Path]:
    """Return the paths, relative to the repository, of all its text files that git does not ignore."""
    return [path for path in project_content() if (ROOT / path).is_file() and path.suffix not in BINARY]


def project_content() -> list[Path]:
    """The same with pictures and links to directories."""
    listed = subprocess.run(
        ["git", "ls-files", "--cached", "--others", "--exclude-standard", "-z"],
        cwd=ROOT,
        check=True,
        stdout=subprocess.PIPE,
        text=True,
    ).stdout
    return sorted(path for path in map(Path, filter(None, listed.split("\0"))) if (ROOT / path).exists())


def commit_all(directory: Path) -> None:
    """Turn a directory into a Git repository with one commit."""
    author = ["-c", "user.name=user", "-c", "user.email=user@example.org"]
    for command in (["init", "--quiet"], ["add", "--all"], [*author, "commit", "--quiet", "--message", "release"]):
        subprocess.run(["git", *command], cwd=directory, check=True)


def playbook_file(name: str) -> Path:
    """The playbook or part with this name, which only one has."""
    (path,) = (path for path in PLAYBOOK_FILES if path.stem == name)
    return path
