"""The pause of unattended upgrades, with the lock that APT's daily script takes."""

from __future__ import annotations

import fcntl
import subprocess
from pathlib import Path

import psutil
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark import upgrade_pause
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.upgrade_pause import pause_upgrades
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.transient_unit import UnitError


@pytest.fixture
def lock(tmp_path, monkeypatch):
    """The path of the lock. The unit's program runs as a plain process."""
    running = []

    def start(_name, program, _run):
        with Path(program.output).open("ab") as output:
            running.append(psutil.Popen(program.argv, stdout=output, stderr=output))

    def stop(_name, _run):
        while running:
            holder = running.pop()
            processes = [*holder.children(recursive=True), holder]
            for process in processes:
                process.kill()
            psutil.wait_procs(processes)

    monkeypatch.setattr(upgrade_pause, "_LOCK", tmp_path / "daily_lock")
    monkeypatch.setattr(upgrade_pause, "_OUTPUT", tmp_path / "output")
    monkeypatch.setattr(upgrade_pause.transient_unit, "start", start)
    monkeypatch.setattr(upgrade_pause.transient_unit, "stop", stop)
    yield tmp_path / "daily_lock"
    stop("", None)


def can_upgrade(lock):
    return subprocess.run(["flock", "--nonblock", lock, "true"], check=False).returncode == 0


def test_a_waiting_upgrade_starts_only_after_the_last_pause(lock):
    pause_upgrades(600, None)
    with subprocess.Popen(["flock", lock, "true"]) as upgrade:
        for _run in range(5):
            pause_upgrades(600, None)
        has_waited = upgrade.poll() is None
        pause_upgrades(0, None)
    assert (has_waited, upgrade.returncode) == (True, 0)


def test_the_pause_of_a_killed_run_ends_by_itself(lock):
    pause_upgrades(1, None)
    assert poll(lambda: can_upgrade(lock), bool, 30, 0.1)


def test_no_measurement_starts_during_an_upgrade(lock, monkeypatch):
    monkeypatch.setattr(upgrade_pause, "_UPGRADE_SECONDS", 0)
    with lock.open("w") as upgrade:
        fcntl.flock(upgrade, fcntl.LOCK_EX)
        with pytest.raises(UnitError, match="apt-daily"):
            pause_upgrades(600, None)
