"""make venv selects or fetches its Python, and recreates an environment that cannot run."""

import hashlib
import io
import json
import os
import shutil
import subprocess
import sys
import tarfile
import venv
import zipfile

import pytest

from tests.repository import ROOT
from tools import fetch_python

VERSION = (ROOT / ".python-version").read_text(encoding="utf-8").strip()
PLACEHOLDER = "/" + "placeholder" * 20


def is_current(checkout):
    command = ["make", "--question", ".venv/.synced"]
    code = subprocess.run(command, cwd=checkout, env={"PATH": os.environ["PATH"]}, check=False).returncode
    assert code in (0, 1)
    return code == 0


def synced(checkout):
    venv.create(checkout / ".venv", symlinks=True)
    shutil.copytree(ROOT / "tools", checkout / "tools")
    for name in ("Makefile", ".python-version", "requirements-dev.txt"):
        shutil.copy2(ROOT / name, checkout)
    (checkout / ".venv/.synced").touch()
    assert is_current(checkout)
    return checkout


@pytest.mark.parametrize(("relocate", "current"), [(shutil.move, False), (shutil.copytree, False), (os.symlink, True)])
def test_an_environment_is_current_only_where_it_was_created(tmp_path, relocate, current):
    relocate(synced(tmp_path / "old place"), tmp_path / "new place")
    assert is_current(tmp_path / "new place") is current


def test_an_environment_without_its_interpreter_is_not_current(tmp_path):
    (synced(tmp_path) / ".venv/bin/python").unlink()
    assert not is_current(tmp_path)


def test_commands_print_no_warning_of_a_library():
    done = subprocess.run([sys.executable, "-c", "import ansible.cli"], input="", capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (0, "")


def test_the_pinned_python_is_that_of_the_project():
    assert f" linux-64/python-{VERSION}." in (ROOT / "tools/python-packages.txt").read_text(encoding="utf-8")


def archive(files):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:zst") as tar:
        for name, text in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(text)
            tar.addfile(member, io.BytesIO(text.encode()))
    return packed.getvalue()


@pytest.fixture
def packages(tmp_path, monkeypatch):
    """The list of one package, which a mirror in a directory has."""
    file = tmp_path / "mirror/conda-forge/linux-64/python.conda"
    file.parent.mkdir(parents=True)
    files = {"text": f"{PLACEHOLDER}/lib", "binary": f"a\0{PLACEHOLDER}/a:{PLACEHOLDER}/b\0end"}
    paths = [{"_path": name, "file_mode": name, "prefix_placeholder": PLACEHOLDER} for name in files]
    with zipfile.ZipFile(file, "w") as package:
        package.writestr("pkg-python.tar.zst", archive(files | {"ssl/certs/.keep": ""}))
        package.writestr("info-python.tar.zst", archive({"info/paths.json": json.dumps({"paths": paths})}))
    monkeypatch.setenv("CONDA_CHANNEL_ALIAS", (tmp_path / "mirror").as_uri())
    return f"# a comment\n{hashlib.sha256(file.read_bytes()).hexdigest()} linux-64/python.conda\n"


def test_a_fetched_python_names_its_own_directory_also_after_a_move(tmp_path, packages):
    fetch_python.install(packages, tmp_path / "old")
    prefix = (tmp_path / "old").rename(tmp_path / "new")
    fetch_python.install(packages, prefix)
    assert (prefix / "text").read_text() == f"{prefix}/lib"
    padding = "\0" * 2 * (len(PLACEHOLDER) - len(str(prefix)))
    assert (prefix / "binary").read_text() == f"a\0{prefix}/a:{prefix}/b{padding}\0end"


def test_python_is_fetched_once_for_each_list(tmp_path, packages):
    fetch_python.install(packages, tmp_path / "python")
    shutil.rmtree(tmp_path / "mirror")
    fetch_python.install(packages, tmp_path / "python")
    with pytest.raises(fetch_python.FetchError, match=r"could not download .*CONDA_CHANNEL_ALIAS"):
        fetch_python.install(f"# newer\n{packages}", tmp_path / "python")


def test_a_package_with_another_checksum_is_not_unpacked(tmp_path, packages):
    with (tmp_path / "mirror/conda-forge/linux-64/python.conda").open("ab") as file:
        file.write(b"more")
    with pytest.raises(fetch_python.FetchError, match="has the SHA-256"):
        fetch_python.install(packages, tmp_path / "python")
    assert list((tmp_path / "python").iterdir()) == []


@pytest.mark.parametrize(
    ("release", "machine", "named", "expected"),
    [
        (VERSION, "Linux x86_64", "", "python3\n"),
        ("3.11", "Linux x86_64", "", f"/.cache/python/bin/python{VERSION}\n"),
        ("3.99", "Linux x86_64", "", f"/.cache/python/bin/python{VERSION}\n"),
        ("3.99", "Linux x86_64", "python3", "python3\n"),
        ("3.11", "Linux x86_64", "python3", "leave PYTHON unset\n"),
        ("3.11", "Darwin arm64", "", f"brew install python@{VERSION}\n"),
    ],
)
def test_the_choice_of_the_interpreter(tmp_path, packages, release, machine, named, expected):
    (tmp_path / "tools").mkdir()
    for name in (".python-version", "tools/fetch_python.py", "tools/find_python.sh"):
        shutil.copy(ROOT / name, tmp_path / name)
    (tmp_path / "tools/python-packages.txt").write_text(packages)
    disguise = f"import ensurepip, sys; sys.version_info = ({release.replace('.', ', ')}, 0)"
    programs = {
        "python3": f'[ "$1" != -c ] || set -- -c "{disguise}; $2"; exec "{sys.executable}" "$@"',
        f"python{VERSION}": "exit 127",
        "uname": f"echo {machine}",
    }
    for name, script in programs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    environment = os.environ | {"PATH": f"{tmp_path}:{os.environ['PATH']}", "PYTHON": named}
    done = subprocess.run(["tools/find_python.sh"], cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert (done.stdout if done.returncode == 0 else done.stderr).endswith(expected)
