# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module hadoop_config as Ansible runs it, in this process."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from ansible.module_utils import basic
from ansible_collections.lambdafs.cluster.plugins.modules import _hadoop_config_info as hadoop_config_info
from ansible_collections.lambdafs.cluster.plugins.modules import hadoop_config

from tests.unit.plugins.modules import running

PASSWORD = "io.hops.metadata.ndb.mysqlserver.password"  # noqa: S105 - a property's name


def run(capsys: pytest.CaptureFixture[str], **arguments: Any) -> dict[str, Any]:
    """The result of the module."""
    return running.run(hadoop_config, capsys, **arguments)


def ndb(path: Path, **more: Any) -> dict[str, Any]:
    """Arguments for an ndb-config.properties."""
    return {
        "path": str(path),
        "format": "properties",
        "properties": {"com.mysql.clusterj.database": "hops", PASSWORD: "hunter2hunter2"},
        "mode": "0640",
        **more,
    }


def test_a_file_is_created_once_with_its_mode(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "ndb-config.properties"
    planned = run(capsys, **ndb(path, _ansible_check_mode=True))
    assert planned["changed"]
    assert not path.exists()
    created = run(capsys, **ndb(path))
    assert created["changed"]
    assert created["properties"] == ["com.mysql.clusterj.database", PASSWORD]
    assert created["diff"] == planned["diff"]
    assert path.stat().st_mode & 0o777 == 0o640
    assert path.read_text(encoding="ascii") == f"com.mysql.clusterj.database=hops\n{PASSWORD}=hunter2hunter2\n"
    assert not run(capsys, **ndb(path))["changed"]


def test_another_mode_is_a_change(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "ndb-config.properties"
    run(capsys, **ndb(path))
    assert run(capsys, **ndb(path, mode="0600"))["changed"]
    assert path.stat().st_mode & 0o777 == 0o600


def test_a_new_file_is_accessible_only_to_its_owner(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "ndb-config.properties"
    run(capsys, **ndb(path, mode=None))
    assert path.stat().st_mode & 0o777 == 0o600


def test_secrets_are_in_no_result_and_no_log(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    logged: list[str] = []
    monkeypatch.setattr(basic.AnsibleModule, "log", lambda _self, *texts, **_more: logged.extend(map(str, texts)))
    result = run(capsys, **ndb(tmp_path / "ndb-config.properties"))
    assert "hunter2" not in json.dumps(result)
    assert len(logged) > 0
    assert "hunter2" not in "".join(logged)
    assert "com.mysql.clusterj.database=hops" in result["diff"]["after"]
    assert f"{PASSWORD}=(hidden), new" in result["diff"]["after"]


def test_xml_keeps_other_properties(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "core-site.xml"
    path.write_text(
        "<configuration>\n<!-- ours --><property><name>own</name><value>1</value></property>\n</configuration>\n",
        encoding="utf-8",
    )
    result = run(capsys, path=str(path), format="xml", properties={"hadoop.security.authorization": False})
    assert result["properties"] == ["hadoop.security.authorization"]
    text = path.read_text(encoding="utf-8")
    assert "<!-- ours --><property><name>own</name><value>1</value></property>" in text
    assert "<value>false</value>" in text


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"<configuration>", "cannot be read: it is not valid XML: no element found"),
        (b"<configuration>\xff</configuration>", "expected UTF-8: fix it or move it away"),
    ],
)
def test_a_file_that_cannot_be_read_is_unchanged(
    content: bytes, message: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "hdfs-site.xml"
    path.write_bytes(content)
    result = run(capsys, path=str(path), format="xml", properties={"a": "1"})
    assert result["failed"]
    assert message in result["msg"]
    assert path.read_bytes() == content


def test_a_missing_directory_is_reported(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "etc/hadoop/core-site.xml"
    assert run(capsys, path=str(path), format="xml", properties={}, _ansible_check_mode=True)["changed"]
    result = run(capsys, path=str(path), format="xml", properties={})
    assert f"directory {path.parent} not found" in result["msg"]


def test_several_files_are_written_at_once(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    site = {"path": str(tmp_path / "core-site.xml"), "format": "xml", "properties": {"fs.default.name": "hdfs://a"}}
    files = [ndb(tmp_path / "ndb-config.properties"), site]
    planned = run(capsys, files=files, mode="0644", _ansible_check_mode=True)
    assert list(tmp_path.iterdir()) == []
    created = run(capsys, files=files, mode="0644")
    assert created["files"] == planned["files"] == {file["path"]: sorted(file["properties"]) for file in files}
    assert [(tmp_path / name).stat().st_mode & 0o777 for name in ("ndb-config.properties", "core-site.xml")] == [
        0o640,
        0o644,
    ]
    assert "hunter2" not in json.dumps(created)
    again = run(capsys, files=files, mode="0644")
    assert (again["changed"], again["diff"], list(again["files"].values())) == (False, [], [[], []])


def test_the_next_call_removes_temporary_properties(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "hdfs-site.xml"
    original = "<configuration>\n<property><name>own</name><value>1</value></property>\n</configuration>\n"
    path.write_text(original, encoding="utf-8")
    file = {"path": str(path), "format": "xml", "properties": {}}
    for value in ("a<b", "c"):
        assert run(capsys, **file, temporary_properties={"own": value, "new": True})["changed"]
        as_hadoop = {one.findtext("name"): one.findtext("value") for one in ElementTree.parse(path).iter("property")}  # noqa: S314
        assert as_hadoop == {"own": value, "new": "true"}
    assert not run(capsys, **file, temporary_properties={"own": "c", "new": True})["changed"]
    assert running.run(hadoop_config_info, capsys, files=[file])["differing"] == [str(path)]
    assert run(capsys, **file)["properties"] == ["new", "own"]
    assert path.read_text(encoding="utf-8") == original


@pytest.mark.parametrize(("old", "new"), [("    ", "\t"), ("\n", " \r\n"), ("><", ">\n  <"), ("\n", "")])
def test_a_reformatted_temporary_property_is_removed(tmp_path, capsys, old, new):
    path = tmp_path / "hdfs-site.xml"
    file = {"path": str(path), "format": "xml"}
    run(capsys, **file, properties={"own": 1}, temporary_properties={"own": 2})
    path.write_bytes(path.read_text(encoding="utf-8").replace(old, new).encode())
    assert run(capsys, **file, properties={})["properties"] == ["own"]
    assert [one.findtext("value") for one in ElementTree.parse(path).iter("property")] == ["1"]  # noqa: S314


def test_a_final_property_cannot_be_overridden(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "hdfs-site.xml"
    final = "<property><name>own</name><value>1</value><final>true</final></property>"
    path.write_text(f"<configuration>{final}</configuration>", encoding="utf-8")
    result = run(capsys, path=str(path), format="xml", properties={}, temporary_properties={"own": 2})
    assert result["failed"] is True
    assert "marks own as final" in result["msg"]
