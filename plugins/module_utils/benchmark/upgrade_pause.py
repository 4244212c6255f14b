# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps APT's unattended upgrades from running on a VM during a measurement.

APT's daily jobs wait for a lock, which a transient unit holds for a limited time. No timer is changed, so an
interrupted run leaves nothing to restore.
"""

from __future__ import annotations

import fcntl
from pathlib import Path
from typing import IO

from ..common.polling import poll
from ..vms import transient_unit

UNIT = "lambdafs-benchmark-pause"
_LOCK = Path("/var/lib/apt/daily_lock")
_OUTPUT = Path(f"/run/{UNIT}.log")
# An old image installs years of updates in its first hour
_UPGRADE_SECONDS = 1800
_START_SECONDS = 60


def pause_upgrades(seconds: int, run: transient_unit.Run) -> None:
    """Wait for a running upgrade, and postpone the next for this long. It replaces an earlier pause; 0 ends that.

    Raises:
        UnitError: an upgrade has not ended in time, or the unit has not taken the lock.
    """
    if not seconds:
        transient_unit.stop(UNIT, run)
        return
    # The lock is shared, so this process can hold it while the unit is replaced
    with _LOCK.open("a", encoding="ascii") as lock:
        if not poll(lambda: _try_lock(lock), bool, _UPGRADE_SECONDS):
            raise transient_unit.UnitError(
                f"An unattended upgrade still holds {_LOCK} after {_UPGRADE_SECONDS} s, expected it to end before the"
                " measurement: see journalctl --unit 'apt-daily*', and run again"
            )
        transient_unit.stop(UNIT, run)
        _OUTPUT.write_text("", encoding="ascii")
        # One process: with cgroup v1, systemd in a container can miss the exit of a second, and then times out
        argv = ("flock", "--shared", "--no-fork", str(_LOCK), "sh", "-c", f"echo held && exec sleep {seconds}")
        program = transient_unit.Program(argv, "root", "/", str(_OUTPUT), seconds + _START_SECONDS)
        transient_unit.start(UNIT, program, run)
        output = poll(lambda: _OUTPUT.read_text(encoding="utf-8").strip(), bool, _START_SECONDS, 0.05)
        _OUTPUT.unlink()
    if output != "held":
        raise transient_unit.UnitError(f"{UNIT}.service reports {output!r}, expected it to lock {_LOCK}: run again")


def _try_lock(lock: IO[str]) -> bool:
    try:
        fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True
