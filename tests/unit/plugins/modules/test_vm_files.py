# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module _vm_files as Ansible runs it, in this process."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible.module_utils import basic
from ansible_collections.lambdafs.cluster.plugins.modules import _vm_files as vm_files

from tests.unit.plugins.modules import running


def run(capsys: pytest.CaptureFixture[str], *files: dict[str, Any], **arguments: Any) -> dict[str, Any]:
    """The result of the module."""
    return running.run(vm_files, capsys, files=list(files), **arguments)


def unit(folder: Path) -> list[dict[str, Any]]:
    """A directory, and a file in another one that is missing too."""
    return [
        {"path": str(folder / "data"), "state": "directory", "mode": "0750"},
        {"path": str(folder / "units/one.service"), "content": "ä = {{ 1 }}\n", "mode": "0640"},
    ]


def test_everything_is_created_once_and_check_mode_agrees(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    files = unit(tmp_path)
    planned = run(capsys, *files, _ansible_check_mode=True)
    assert list(tmp_path.iterdir()) == []
    created = run(capsys, *files)
    assert planned["changed_paths"] == created["changed_paths"] == [file["path"] for file in files]
    assert (tmp_path / "data").stat().st_mode & 0o777 == 0o750
    assert (tmp_path / "units/one.service").read_text(encoding="utf-8") == "ä = {{ 1 }}\n"
    assert (tmp_path / "units/one.service").stat().st_mode & 0o777 == 0o640
    again = run(capsys, *files)
    assert (again["changed"], again["changed_paths"], again["diff"]) == (False, [], [])


def test_only_differing_files_are_changed_and_shown(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    directory, file = unit(tmp_path)
    run(capsys, directory, file)
    written = run(capsys, directory, {**file, "content": "new\n"})
    assert written["changed_paths"] == [file["path"]]
    assert [(shown["before"], shown["after"]) for shown in written["diff"]] == [("ä = {{ 1 }}\n", "new\n")]
    opened = run(capsys, {**directory, "mode": "0755"})
    assert [(shown["before"], shown["after"]) for shown in opened["diff"]] == [({"mode": "0750"}, {"mode": "0755"})]


def test_a_link_is_replaced_by_the_file_and_its_target_is_unchanged(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "theirs").write_text("theirs", encoding="ascii")
    (tmp_path / "ours").symlink_to("theirs")
    run(capsys, {"path": str(tmp_path / "ours"), "content": "ours", "mode": "0644"})
    assert (tmp_path / "theirs").read_text(encoding="ascii") == "theirs"
    assert (tmp_path / "ours").read_text(encoding="ascii") == "ours"


@pytest.mark.parametrize(("state", "found"), [("file", "a directory"), ("directory", "not a directory")])
def test_another_file_type_at_the_path_is_reported(
    state: str, found: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    place = tmp_path / "place"
    place.mkdir() if state == "file" else place.touch()
    result = run(capsys, {"path": str(place), "state": state, "mode": "0755"})
    assert result["failed"]
    assert result["msg"] == f"{place} is {found}, expected a {state}: move it away"


def test_a_secret_is_written_and_shown_nowhere(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    logged: list[str] = []
    monkeypatch.setattr(basic.AnsibleModule, "log", lambda _self, *texts, **_more: logged.extend(map(str, texts)))
    path = tmp_path / "key"
    path.write_text("older-secret", encoding="ascii")
    plain = {"path": str(tmp_path / "plain"), "content": "for all\n", "mode": "0644"}
    result = run(capsys, {"path": str(path), "content": "hunter2hunter2", "mode": "0600", "secret": True}, plain)
    assert path.read_text(encoding="ascii") == "hunter2hunter2"
    assert next(shown["after"] for shown in result["diff"] if "after" in shown) == "(hidden)\n"
    assert "for all" in json.dumps(result["diff"])
    for text in (json.dumps(result), "".join(logged)):
        assert "hunter2" not in text
        assert "older-secret" not in text
    assert len(logged) > 0


def test_a_secret_of_several_lines_stays_out_of_the_system_log(tmp_path, capsys, monkeypatch):
    logged = []
    monkeypatch.setattr(basic.AnsibleModule, "log", lambda _module, msg, log_args=None: logged.append((msg, log_args)))
    run(capsys, {"path": str(tmp_path / "key"), "content": "BEGIN\nhunter2\n", "secret": True, "mode": "0600"})
    assert logged
    assert "hunter2" not in str(logged)
    assert [path.name for path in tmp_path.iterdir()] == ["key"]
