"""The module _hadoop_client_key as Ansible runs it, in this process."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system import hadoop_config
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_files import edit, parse
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_properties import KEY_PROPERTY
from ansible_collections.lambdafs.cluster.plugins.modules import _hadoop_client_key

from tests.unit.plugins.modules.running import run

KEY = "id:second"


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The hdfs-site.xml of a client, which everybody may read."""
    monkeypatch.setattr(_hadoop_client_key, "configured_home", lambda: str(tmp_path))
    path = tmp_path / "etc/hadoop/hdfs-site.xml"
    path.parent.mkdir(parents=True)
    path.write_text(edit(None, "xml", {KEY_PROPERTY: "id:first", "license": "mine"}), encoding="utf-8")
    path.chmod(0o644)
    path.with_name("ndb-config.properties").touch(0o600)
    return path


def test_the_key_is_written_once_and_never_shown(site: Path, capsys: pytest.CaptureFixture[str]) -> None:
    results = [run(_hadoop_client_key, capsys, key=KEY, _ansible_check_mode=check) for check in (True, False, False)]
    assert [result["changed"] for result in results] == [True, True, False]
    assert parse(site.read_text(encoding="utf-8"), "xml") == {KEY_PROPERTY: KEY, "license": "mine"}
    assert results[0]["diff"]["after"] == f"{KEY_PROPERTY}=(hidden), new\n"
    assert [text for text in ("id:", "mine") if text in str(results)] == []


def test_the_file_is_private_before_it_has_the_key(
    site: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    modes = []
    monkeypatch.setattr(hadoop_config, "replace_file", lambda *_: modes.append(site.stat().st_mode & 0o777))
    run(_hadoop_client_key, capsys, key=KEY)
    assert modes == [0o600]


def test_a_host_that_was_never_configured_is_unchanged(site: Path, capsys: pytest.CaptureFixture[str]) -> None:
    site.with_name("ndb-config.properties").unlink()
    assert not run(_hadoop_client_key, capsys, key=KEY)["changed"]
