"""What a VM is and runs."""

from __future__ import annotations

from pathlib import Path
from time import monotonic

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms import state as vm_state


def test_a_unit_runs_when_it_has_a_process() -> None:
    assert vm_state.is_running(vm_state.parse_properties("ActiveState=active\nMainPID=12\n"))
    assert not vm_state.is_running(vm_state.parse_properties("ActiveState=activating\nMainPID=0\n"))
    assert not vm_state.is_running(vm_state.parse_properties("ActiveState=failed\nMainPID=0\n"))


def test_a_file_that_differs_from_its_copy_is_reported(tmp_path: Path) -> None:
    (tmp_path / "started").mkdir()
    (tmp_path / "started/same.cnf").write_text("a", encoding="ascii")
    (tmp_path / "same.cnf").write_text("a", encoding="ascii")
    (tmp_path / "new.cnf").write_text("b", encoding="ascii")
    files = [tmp_path / "same.cnf", tmp_path / "new.cnf"]
    assert vm_state.changed_files(tmp_path / "started", files) == ["new.cnf changed"]


def unit(pid: int = 7, age: float = 100.0) -> dict[str, str]:
    started = f"{(monotonic() - age) * 1e6:.0f}"
    return {"ActiveState": "active", "MainPID": str(pid), "ExecMainStartTimestampMonotonic": started}


@pytest.mark.parametrize(("asked_ago", "due"), [(0, False), (50, True), (150, False)])
def test_a_restart_is_due_until_the_process_is_newer_than_the_request(asked_ago: float, due: bool) -> None:
    assert bool(vm_state.process_reasons(unit(), asked_ago)) is due


def test_a_unit_without_a_process_needs_no_restart() -> None:
    assert vm_state.process_reasons(unit(pid=0), 50) == []


@pytest.mark.parametrize(
    ("changed", "is_settled"),
    [
        ({}, True),
        ({"ActiveState": "failed"}, False),
        ({"UnitFileState": "disabled"}, False),
        ({"NeedDaemonReload": "yes"}, False),
    ],
)
def test_a_unit_is_settled_if_a_start_would_not_change_it(changed: dict[str, str], is_settled: bool) -> None:
    shown = {"ActiveState": "active", "UnitFileState": "enabled", "NeedDaemonReload": "no"}
    assert vm_state.is_settled({**shown, **changed}) is is_settled


@pytest.mark.parametrize(
    ("text", "running"), [("LoadState=loaded\nActiveState=active\nMainPID=7\n", True), ("LoadState=not-found\n", False)]
)
def test_a_unit_that_does_not_run_needs_no_restart(
    text: str, running: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(vm_state, "RUN_DIR", tmp_path)
    file = tmp_path / "my.cnf"
    file.write_text("port = 1\n", encoding="ascii")
    (tmp_path / "ndb-sql").mkdir()
    (tmp_path / "ndb-sql/ndb-sql.service").write_text("[Service]\nExecStart=/old/mysqld -x=1\n", encoding="ascii")
    found = vm_state.describe_unit("ndb-sql.service", [file], lambda _unit: text)
    assert found == {
        "loaded": running,
        "running": running,
        "settled": False,
        "drift": [],
        "command": "/old/mysqld -x=1" if running else "",
        "restart_reasons": ["my.cnf changed"] if running else [],
    }
