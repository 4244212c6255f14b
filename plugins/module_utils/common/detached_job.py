# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs a module's work in a process that outlives the SSH connection, so that later calls can poll it.

A VM runs one job at a time. A job with a new name first kills the one that an interrupted run left behind.
"""

from __future__ import annotations

import json
import os
import signal
import traceback
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any

from .file_lock import try_lock
from .polling import poll
from .replacement import replace_file

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

Progress = Callable[[str], None]
Work = Callable[[Progress], dict[str, Any]]

JOB_SPEC: dict[str, dict[str, Any]] = {
    "job": {"type": "str", "default": ""},
    "wait": {"type": "bool", "default": True},
}
# In memory, so that a full disk does not hide the error that it caused
_DIRECTORY = Path("/run/lambdafs-job")
_POLL_SECONDS = 20.0
_KILL_SECONDS = 60.0


def no_progress(_text: str) -> None:
    """A progress callback that does nothing."""


def run_job(module: AnsibleModule, work: Work, errors: tuple[type[Exception], ...]) -> None:
    """Exit the module with the result of `work`, or with `running` and `progress` while it is still running.

    Args:
        module: has the options of JOB_SPEC; without `job`, and in check mode, the work runs in its process.
        work: gets a function that reports progress, and returns the result.
        errors: exceptions whose text is the whole error message.
    """

    def guarded(progress: Progress) -> dict[str, Any]:
        try:
            return work(progress)
        except errors as error:
            return {"failed": True, "msg": str(error)}

    if module.params["job"] and not module.check_mode:
        seconds = _POLL_SECONDS if module.params["wait"] else 0
        result = poll_job(_DIRECTORY, module.params["job"], guarded, seconds)
    else:
        result = guarded(no_progress)
    for warning in result.pop("notes", []):
        module.warn(warning)
    if result.pop("failed", False):
        module.fail_json(**result)
    module.exit_json(**result)


def poll_job(directory: Path, name: str, work: Work, seconds: float) -> dict[str, Any]:
    """Start the job unless it was started, and wait up to `seconds` for its result."""
    directory.mkdir(mode=0o700, exist_ok=True)
    if _read(directory / "name") != name:
        with (directory / "lock").open("a") as lock:
            if not _kill_previous(directory, lock):
                found = f"the previous job (process {_read(directory / 'pid')}) is still running after it was killed"
                return {"failed": True, "msg": f"{found}, expected it to exit: check the disks of the VM"}
            _start(directory, name, work)
    with (directory / "lock").open("a") as lock:
        # The job's process holds the lock for as long as it lives
        if not poll(lambda: try_lock(lock.fileno()), bool, seconds, 0.2):
            return {"changed": False, "running": True, "progress": _read(directory / "progress")}
    result: dict[str, Any] = json.loads(_read(directory / "result") or "{}")
    lost = "the job was killed before it finished, expected a result: check journalctl -k for an out-of-memory kill"
    return result or {"failed": True, "msg": lost}


def _read(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8")
    except FileNotFoundError:
        return ""


def _write(path: Path, text: str) -> None:
    replace_file(path, text.encode())


def _kill_previous(directory: Path, lock: IO[str]) -> bool:
    def attempt() -> bool:
        if try_lock(lock.fileno()):
            return True
        pid = _read(directory / "pid")
        if pid:
            with suppress(ProcessLookupError):
                os.killpg(int(pid), signal.SIGKILL)
        return False

    return poll(attempt, bool, _KILL_SECONDS, 0.2)


def _start(directory: Path, name: str, work: Work) -> None:
    """Fork the job, which inherits the lock."""
    for file in ("pid", "progress", "result"):
        (directory / file).unlink(missing_ok=True)
    _write(directory / "name", name)
    if os.fork():
        return
    try:
        os.setsid()
        os.chdir("/")
        null = os.open(os.devnull, os.O_RDWR)
        for descriptor in (0, 1, 2):
            os.dup2(null, descriptor)
        _write(directory / "pid", str(os.getpid()))
        try:
            result = work(lambda text: _write(directory / "progress", text))
        except Exception as error:
            result = {"failed": True, "msg": f"{type(error).__name__}: {error}", "exception": traceback.format_exc()}
        _write(directory / "result", json.dumps(result))
    finally:
        os._exit(0)
