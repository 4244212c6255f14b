"""By fingerprints a file differs just where the module _vm_files would change it."""

from __future__ import annotations

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import differing_files, fingerprints
from ansible_collections.lambdafs.cluster.plugins.modules import _vm_files as vm_files

from tests.unit.plugins.modules.running import run

pytestmark = [pytest.mark.system, pytest.mark.skipif(os.geteuid() != 0, reason="files belong to root")]


def as_link(path: Path) -> None:
    path.symlink_to(path.rename(path.with_name("elsewhere")))


@pytest.mark.parametrize(
    ("name", "damage"),
    [
        ("", lambda path: None),
        ("folder/unit", Path.unlink),
        ("folder/unit", as_link),
        ("folder/unit", lambda path: path.write_bytes("λ\r\n".encode())),
        ("folder/unit", lambda path: path.chmod(0o600)),
        ("folder/unit", lambda path: path.chmod(0o4644)),
        ("folder/unit", lambda path: os.chown(path, 1, -1)),
        ("folder/unit", lambda path: os.chown(path, -1, 54321)),
        ("folder", lambda path: path.chmod(0o755)),
        ("folder", lambda path: os.chown(path, 0, 0)),
    ],
)
def test_differing_files(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], name: str, damage: Callable[[Path], Any]
) -> None:
    files = [
        {"path": f"{tmp_path}/folder", "state": "directory", "owner": "daemon", "group": "daemon", "mode": "0750"},
        {"path": f"{tmp_path}/folder/unit", "content": "λ\n", "mode": "0644"},
    ]
    paths = [file["path"] for file in files]
    assert differing_files(files, fingerprints(paths)) == paths
    run(vm_files, capsys, files=files)
    damage(tmp_path / name)
    differing = differing_files(files, fingerprints(paths))
    assert differing == ([str(tmp_path / name)] if name else [])
    assert differing == run(vm_files, capsys, files=files)["changed_paths"]
