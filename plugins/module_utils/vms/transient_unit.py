# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Starts, inspects and stops programs that run once in a transient systemd unit."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from tempfile import NamedTemporaryFile
from typing import TYPE_CHECKING, Any

from ..common.polling import poll
from .state import parse_properties

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

# Runs a command and returns its standard output; it reports a failed command itself
Run = Callable[[Sequence[str]], str]

ABSENT = "absent"
RUNNING = "running"
SUCCEEDED = "succeeded"
FAILED = "failed"

PROPERTIES = ("LoadState", "ActiveState", "SubState", "Result", "ExecMainStatus", "MainPID", "ActiveEnterTimestamp")
_BUSY = ("active", "activating", "deactivating", "reloading")
ARGUMENTS: dict[str, Any] = {
    "name": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["started", "finished", "stopped"], "required": True},
    "argv": {"type": "list", "elements": "str"},
    "user": {"type": "str", "default": "root"},
    "directory": {"type": "path", "default": "/"},
    "environment": {"type": "dict", "default": {}},
    "output": {"type": "path", "default": "/dev/null"},
    "properties": {"type": "dict", "default": {}},
    "seconds": {"type": "int", "default": 3600},
    "timeout": {"type": "int", "default": 3600},
}


class UnitError(Exception):
    """A unit is not in the requested state."""


@dataclass(frozen=True)
class Program:
    """What a unit runs. Standard output and error are appended to `output`; the unit is stopped after `seconds`."""

    argv: tuple[str, ...]
    user: str
    directory: str
    output: str
    seconds: int
    environment: Mapping[str, str] = field(default_factory=dict)
    properties: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Unit:
    """The state of a systemd unit.

    Attributes:
        name: its name.
        state: absent, running, succeeded or failed.
        result: systemd's result, such as exit-code, signal or timeout; empty while it is absent.
        exit_status: of its main process, or the signal that ended it; 0 while it runs.
        since: when it started, in systemd's form; empty while it is absent.
    """

    name: str
    state: str
    result: str = ""
    exit_status: int = 0
    since: str = ""


def runner(module: AnsibleModule) -> Run:
    """Runs commands in a module, which fails if one does."""
    return lambda argv: str(module.run_command(list(argv), check_rc=True)[1])


def start_command(name: str, program: Program) -> list[str]:
    """The command that starts a program; the unit remains after it exits, so that its status can be read."""
    settings = {
        "WorkingDirectory": program.directory,
        "StandardOutput": f"append:{program.output}",
        "StandardError": f"append:{program.output}",
        "RuntimeMaxSec": str(program.seconds),
        "TimeoutStopSec": "30",
        "LimitNOFILE": "65536",
        **program.properties,
    }
    return [
        "systemd-run",
        f"--unit={name}",
        f"--uid={program.user}",
        "--remain-after-exit",
        "--quiet",
        *(f"--property={key}={value}" for key, value in settings.items()),
        *(f"--setenv={key}={value}" for key, value in sorted(program.environment.items())),
        "--",
        *program.argv,
    ]


def describe(name: str, text: str) -> Unit:
    """Parse a unit from the output of `systemctl show`."""
    found = parse_properties(text)
    active = found.get("ActiveState", "")
    if active == "failed":
        state = FAILED
    elif active == "active" and found.get("SubState") == "exited":
        state = SUCCEEDED
    else:
        state = RUNNING if active in _BUSY else ABSENT
    if state == ABSENT:
        return Unit(name, ABSENT)
    return Unit(
        name,
        state,
        found.get("Result", ""),
        int(found.get("ExecMainStatus") or 0),
        found.get("ActiveEnterTimestamp", ""),
    )


def query(name: str, run: Run) -> Unit:
    """Query systemd for a unit."""
    return describe(name, run(["systemctl", "show", f"--property={','.join(PROPERTIES)}", "--", f"{name}.service"]))


def require_not_running(unit: Unit) -> None:
    """Fail if the unit is still running.

    Raises:
        UnitError: it is running.
    """
    if unit.state == RUNNING:
        raise UnitError(
            f"{unit.name} has been running since {unit.since or 'a moment ago'}, expected it not to be running: wait "
            f"for it to finish, or stop it with systemctl stop {unit.name}"
        )


def start(name: str, program: Program, run: Run) -> Unit:
    """Start a program, after removing any finished unit with this name.

    Raises:
        UnitError: a unit with this name is still running.
    """
    require_not_running(query(name, run))
    stop(name, run)
    # Variables and arguments may be secret, and systemd would log the arguments as the unit's description
    with NamedTemporaryFile("w", encoding="utf-8") as file:  # read before systemd-run returns
        file.writelines(f'{key}="{_escaped(value)}"\n' for key, value in program.environment.items())
        file.flush()
        properties = {"Description": name, "EnvironmentFile": file.name, **program.properties}
        run(start_command(name, replace(program, environment={}, properties=properties)))
    return query(name, run)


def _escaped(value: str) -> str:
    return re.sub(r'(["\\`$])', r"\\\1", value)


def stop(name: str, run: Run) -> Unit:
    """Stop a program and its child processes, and remove the unit.

    Raises:
        UnitError: the unit still exists.
    """
    unit = query(name, run)
    if unit.state in (RUNNING, SUCCEEDED):
        run(["systemctl", "stop", "--", f"{name}.service"])
        unit = query(name, run)
    if unit.state == FAILED:
        run(["systemctl", "reset-failed", "--", f"{name}.service"])
        unit = query(name, run)
    if unit.state != ABSENT:
        raise UnitError(
            f"{name} is {unit.state} after it was stopped, expected it to be gone: see journalctl -u {name}"
        )
    return unit


def wait(name: str, timeout: float, run: Run) -> Unit:
    """Wait for a program to exit.

    Args:
        name: the unit's name.
        timeout: seconds to wait.
        run: runs a command.

    Raises:
        UnitError: it is still running after the timeout.
    """
    unit = poll(lambda: query(name, run), lambda found: found.state != RUNNING, timeout, interval=2)
    if unit.state == RUNNING:
        raise UnitError(
            f"{name} is still running after {timeout:g} s, expected it to finish: raise the timeout, or check its "
            f"progress with journalctl -u {name}"
        )
    return unit


def program_of(values: Mapping[str, Any]) -> Program:
    """The program from the module's arguments."""
    return Program(
        argv=tuple(values["argv"]),
        user=values["user"],
        directory=values["directory"],
        output=values["output"],
        seconds=values["seconds"],
        environment={key: str(value) for key, value in values["environment"].items()},
        properties={key: str(value) for key, value in values.get("properties", {}).items()},
    )


def apply(values: Mapping[str, Any], check_mode: bool, run: Run) -> tuple[Unit, Unit]:
    """Bring a unit to the requested state.

    Args:
        values: the module's arguments.
        check_mode: whether to only predict the outcome.
        run: runs a command.

    Returns:
        The unit before and after.

    Raises:
        UnitError: a unit with this name is still running, or does not stop.
    """
    name = values["name"]
    before = query(name, run)
    if values["state"] == "started":
        require_not_running(before)
        return before, Unit(name, RUNNING) if check_mode else start(name, program_of(values), run)
    if values["state"] == "finished":
        return before, before if check_mode else wait(name, values["timeout"], run)
    return before, Unit(name, ABSENT) if check_mode else stop(name, run)
