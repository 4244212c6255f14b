# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module _hadoop_config_info names what another module would change, and changes nothing itself."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.modules import _hadoop_config_info as hadoop_config_info

from tests.unit.plugins.modules.running import run

PROPERTIES = {"format": "properties", "properties": {"user": "hops", "password": "hidden-word"}}
LINE = {"line": "export A=1", "prefix": "export A="}


@pytest.mark.parametrize(
    ("text", "expected", "differs"),
    [
        (b"theirs=1\nuser=hops\npassword=hidden-word\n", PROPERTIES, False),
        (b"user=hops\npassword=another\n", PROPERTIES, True),
        (b"user=hops\npassword=hidden-word\n", {**PROPERTIES, "mode": "0600"}, True),
        (b"<configuration", {**PROPERTIES, "format": "xml"}, True),
        (b"a\n", {"content": "a\n", "mode": "0644"}, False),
        (b"a\r\n", {"content": "a\n"}, True),
        (b"a\n", {"content": "a\n", "mode": "0600"}, True),
        (b"a\n", {"content": "a\n", "owner": "54321"}, True),
        (b"# \xe4\nexport A=0\nexport A=1\nexport B=2", LINE, False),
        (b"export A=1\nexport A=2\n", LINE, True),
        (b"# export A=1\n", LINE, True),
        (b"one\ntwo\n", {"line": "one"}, False),
        (b"one more\n", {"line": "one"}, True),
        (b"one\ntwo\nthree\n", {"block": "one\ntwo\n"}, False),
        (b"zero\none\ntwo\n", {"block": "one\ntwo\n", "mode": "0644"}, False),
        (b"one\nbetween\ntwo\n", {"block": "one\ntwo\n"}, True),
        (b"# one\ntwo\n", {"block": "one\ntwo\n"}, True),
        (b"hidden-word", {"content": "hidden-word", "secret": True}, False),
        (b"\xff", {"state": "file"}, False),
        (b"", {"state": "file", "mode": "0600"}, True),
        (b"", {"state": "directory"}, True),
    ],
)
def test_a_file_is_compared_and_stays(tmp_path, capsys, text, expected, differs):
    path = tmp_path / "file"
    path.write_bytes(text)
    path.chmod(0o644)
    before = path.stat().st_ctime_ns
    found = run(hadoop_config_info, capsys, files=[{"path": str(path), **expected}])
    assert (found["changed"], found["differing"]) == (False, [str(path)] * differs)
    assert (path.read_bytes(), path.stat().st_ctime_ns) == (text, before)
    assert "hidden-word" not in str(found)


@pytest.mark.parametrize("expected", [PROPERTIES, LINE, {"content": ""}, {"block": ""}, {"state": "file"}])
def test_a_path_that_is_not_a_file_differs(tmp_path, capsys, expected):
    paths = [str(tmp_path / "missing"), str(tmp_path)]
    assert run(hadoop_config_info, capsys, files=[{"path": path, **expected} for path in paths])["differing"] == paths
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(("mode", "differs"), [("0750", False), ("0755", True)])
def test_a_directory_is_compared(tmp_path, capsys, mode, differs):
    tmp_path.chmod(0o750)
    found = run(hadoop_config_info, capsys, files=[{"path": str(tmp_path), "state": "directory", "mode": mode}])
    assert found["differing"] == [str(tmp_path)] * differs
