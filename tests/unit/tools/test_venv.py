"""make venv recreates the environment of a checkout that was moved or copied."""

import os
import shutil
import subprocess
import venv

import pytest

from tests.repository import ROOT


def is_current(checkout):
    command = ["make", "--question", ".venv/.synced"]
    code = subprocess.run(command, cwd=checkout, env={"PATH": os.environ["PATH"]}, check=False).returncode
    assert code in (0, 1)
    return code == 0


@pytest.mark.parametrize(("relocate", "current"), [(shutil.move, False), (shutil.copytree, False), (os.symlink, True)])
def test_an_environment_is_current_only_where_it_was_created(tmp_path, relocate, current):
    old, new = tmp_path / "old place", tmp_path / "new place"
    venv.create(old / ".venv", symlinks=True)
    shutil.copytree(ROOT / "tools", old / "tools")
    for name in ("Makefile", ".python-version", "requirements-dev.txt"):
        shutil.copy2(ROOT / name, old)
    (old / ".venv/.synced").touch()
    assert is_current(old)
    relocate(old, new)
    assert is_current(new) is current
