# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ZooKeeper modules as Ansible runs them, in this process."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible.module_utils import basic
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.members import parse_members
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.settings import differences
from ansible_collections.lambdafs.cluster.plugins.modules import _zookeeper_config as zookeeper_config
from ansible_collections.lambdafs.cluster.plugins.modules import _zookeeper_server_info as zookeeper_server_info
from ansible_collections.lambdafs.cluster.plugins.modules import zookeeper_ensemble, zookeeper_info

from tests.unit.plugins.modules.running import run

LINE = "server.1=10.0.0.1:2888:3888:participant;2181"
NOBODY = [{"name": "zk-0", "host": "127.0.0.1", "port": 1}]


def config(root: Path, **more: Any) -> dict[str, Any]:
    """Arguments of _zookeeper_config."""
    return {
        "path": str(root / "conf/zoo.cfg"),
        "settings": {"dataDir": str(root / "data"), "tickTime": 1000},
        "server_id": 1,
        "data_log_dir": str(root / "logs"),
        "super_password_file": str(root / "secret/password"),
        "owner": "root",
        "group": "root",
        **more,
    }


def test_info_without_a_condition_reports_the_state(capsys: pytest.CaptureFixture[str]) -> None:
    result = run(zookeeper_info, capsys, servers=NOBODY)
    assert "failed" not in result
    assert [server["state"] for server in result["servers"]] == ["unreachable"]


def test_info_fails_with_the_state_of_each_server(capsys: pytest.CaptureFixture[str]) -> None:
    result = run(zookeeper_info, capsys, servers=NOBODY, wait_for="quorum", timeout=0)
    assert result["failed"]
    assert "zk-0 (127.0.0.1:1) is unreachable" in result["msg"]
    assert result["quorum"] is False


def test_info_in_check_mode_does_not_fail(capsys: pytest.CaptureFixture[str]) -> None:
    result = run(zookeeper_info, capsys, servers=NOBODY, wait_for="quorum", _ansible_check_mode=True)
    assert "failed" not in result
    assert result["met"] is False


def test_server_info_of_an_empty_machine(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(basic.AnsibleModule, "run_command", lambda *_args, **_options: (0, "LoadState=not-found\n", ""))
    paths = {
        name: str(tmp_path / name) for name in ("conf_dir", "data_dir", "log_dir", "exporter", "preinstalled_home")
    }
    result = run(zookeeper_server_info, capsys, **paths)
    assert result["method"] == "package"
    assert result["data"] == {"epoch": 0, "blank": True, "id": None, "logs_alone": False}
    assert result["configuration"] == {"exists": False, "members": [], "member_ids": []}
    assert not result["running"]


@pytest.mark.system
@pytest.mark.skipif(not Path("/etc/shadow").exists() or Path.home() != Path("/root"), reason="files belong to root")
def test_config_is_written_once(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    planned = run(zookeeper_config, capsys, **config(tmp_path, members=[LINE]), _ansible_check_mode=True)
    assert planned["changed"]
    assert list(tmp_path.iterdir()) == []
    assert run(zookeeper_config, capsys, **config(tmp_path, members=[LINE]))["changed"]
    assert (tmp_path / "data/myid").read_text(encoding="ascii") == "1\n"
    assert (tmp_path / "conf/zoo.cfg.dynamic").read_text(encoding="ascii") == f"{LINE}\n"
    assert (tmp_path / "secret/password").stat().st_mode & 0o777 == 0o600
    assert not run(zookeeper_config, capsys, **config(tmp_path))["changed"]


@pytest.mark.system
@pytest.mark.skipif(Path.home() != Path("/root"), reason="files belong to root")
def test_the_passwords_directory_keeps_its_mode(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "secret").mkdir(mode=0o700)
    assert run(zookeeper_config, capsys, **config(tmp_path, members=[LINE]))["changed"]
    assert (tmp_path / "secret").stat().st_mode & 0o777 == 0o700


@pytest.mark.system
@pytest.mark.skipif(Path.home() != Path("/root"), reason="files belong to root")
def test_server_info_reports_whether_config_would_change_anything(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(basic.AnsibleModule, "run_command", lambda *_args, **_options: (0, "LoadState=not-found\n", ""))
    wanted = config(tmp_path)
    places = {"conf_dir": "conf", "data_dir": "data", "log_dir": "logs", "exporter": "none", "archive_home": "home"}

    def configured(**change: Any) -> bool:
        expected = {name: wanted[name] for name in ("settings", "server_id", "super_password_file", "group")}
        paths = {option: str(tmp_path / name) for option, name in places.items()}
        found = run(zookeeper_server_info, capsys, **paths, method="archive", user="root", expected=expected | change)
        return bool(found["configured"])

    assert not configured()
    assert list(tmp_path.iterdir()) == []
    run(zookeeper_config, capsys, **wanted)
    assert configured()
    for change in (
        {"server_id": 2},
        {"group": "daemon"},
        {"group": "none"},
        {"settings": wanted["settings"] | {"a": 1}},
    ):
        assert not configured(**change)
    assert configured(prometheus_settings={"a": 1})
    (tmp_path / "home/lib").mkdir(parents=True)
    (tmp_path / "home/lib/zookeeper-prometheus-metrics-3.9.1.jar").touch()
    assert not configured(prometheus_settings={"a": 1})
    assert not run(zookeeper_config, capsys, **wanted)["changed"]


@pytest.mark.system
@pytest.mark.skipif(Path.home() != Path("/root"), reason="files belong to root")
def test_a_password_among_the_settings_is_written_and_shown_nowhere(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    logged: list[str] = []
    monkeypatch.setattr(basic.AnsibleModule, "log", lambda _self, *texts, **_more: logged.extend(map(str, texts)))
    monkeypatch.setattr(basic.AnsibleModule, "run_command", lambda *_args, **_options: (0, "LoadState=not-found\n", ""))
    wanted, results = config(tmp_path), []
    for password in ("hunter2-old", "hunter2-new"):
        wanted["settings"]["ssl.keyStore.password"] = password
        results.append(run(zookeeper_config, capsys, **wanted))
    paths = {name: str(tmp_path / name) for name in ("conf_dir", "data_dir", "log_dir", "exporter")}
    expected = {name: wanted[name] for name in ("settings", "server_id", "super_password_file")}
    results.append(run(zookeeper_server_info, capsys, **paths, expected=expected))
    assert "ssl.keyStore.password=hunter2-new" in (tmp_path / "conf/zoo.cfg").read_text(encoding="ascii")
    assert "tickTime=1000" in results[1]["diff"][0]["after"]
    assert len(logged) == len(results)
    assert "hunter2" not in str([results, logged, differences({"a.password": "hunter2"}, {})])


def test_the_ensemble_is_reconfigured_according_to_the_state() -> None:
    live = parse_members(LINE)
    present = zookeeper_ensemble.planner({"state": "present", "members": [LINE.replace("server.1", "server.2")]})
    absent = zookeeper_ensemble.planner({"state": "absent", "ids": [7]})
    assert [member.id for member in present(live).joining] == [2]
    assert not absent(live)
