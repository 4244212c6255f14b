# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs a Python program in a fork of this process instead of a new interpreter."""

from __future__ import annotations

import atexit
import io
import os
import re
import selectors
import shlex
import signal
import sys
import tempfile
import types
from collections.abc import Iterable, Mapping
from importlib import import_module
from pathlib import Path
from typing import Any, NoReturn

from .scope import is_tested_core

_Pipe = tuple[int, int]

_ASSIGNMENT = re.compile(r"[A-Za-z_][A-Za-z0-9_]*=")
_CHUNK = 1 << 16
# Variables that take effect only when a process starts
_READ_AT_START = ("PYTHON", "LD_", "DYLD_", "LANG", "LC_", "TZ")


def can_fork(interpreter: str, variables: Iterable[str]) -> bool:
    """Whether a fork behaves as this interpreter would if it were started with these environment variables.

    Virtual environments link to one binary and differ by the directory of the link, so that is compared too.
    """
    theirs, ours = Path(interpreter), Path(sys.executable)
    return (
        is_tested_core()
        and theirs.is_absolute()
        and (theirs.parent.resolve(), theirs.resolve()) == (ours.parent.resolve(), ours.resolve())
        and not any(name.startswith(_READ_AT_START) for name in variables)
    )


def python_call(command: str) -> tuple[dict[str, str], str] | None:
    """The variables and the interpreter of a command that runs a module from its standard input, or None."""
    outer = shlex.split(command)
    if len(outer) != 3 or outer[1] != "-c":
        return None
    words = shlex.split(outer[2].removesuffix(" && sleep 0"))
    if not words or not all(_ASSIGNMENT.match(word) for word in words[:-1]):
        return None
    return dict(word.split("=", 1) for word in words[:-1]), words[-1]


def run_forked(code: bytes, variables: Mapping[str, str], directory: str | bytes) -> tuple[int, bytes, bytes]:
    """Run a Python program in a fork of this process, in a directory of its own.

    Returns:
        Its exit status, its output and its error output.
    """
    out, err = os.pipe(), os.pipe()
    child = os.fork()
    if not child:
        _end_as(code, variables, directory, out, err)
    for written in (out[1], err[1]):
        os.close(written)
    output = _read(out[0], err[0])
    status = os.waitpid(child, 0)[1]
    return os.waitstatus_to_exitcode(status), output[out[0]], output[err[0]]


def _read(*pipes: int) -> dict[int, bytes]:
    """What comes out of each pipe until its end."""
    found = {pipe: bytearray() for pipe in pipes}
    with selectors.DefaultSelector() as selector:
        for pipe in pipes:
            selector.register(pipe, selectors.EVENT_READ)
        while selector.get_map():
            for pipe in [event[0].fd for event in selector.select()]:
                if chunk := os.read(pipe, _CHUNK):
                    found[pipe] += chunk
                else:
                    selector.unregister(pipe)
                    os.close(pipe)
    return {pipe: bytes(content) for pipe, content in found.items()}


def _end_as(code: bytes, variables: Mapping[str, str], directory: str | bytes, out: _Pipe, err: _Pipe) -> NoReturn:
    """Be the program, and end with it: nothing of Ansible's process may go on here."""
    status = 1
    try:
        atexit._clear()  # the handlers of Ansible's process, which remove its files
        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, signal.SIG_DFL)
        for target, pipe in ((1, out), (2, err)):
            os.dup2(pipe[1], target)
            for end in pipe:  # or a background process would keep the pipe open, and the task would wait for it
                os.close(end)
        sys.stdin = os.fdopen(os.open(os.devnull, os.O_RDONLY))
        sys.stdout = io.TextIOWrapper(io.FileIO(1, "w", closefd=False), encoding="utf-8", line_buffering=True)
        sys.stderr = io.TextIOWrapper(io.FileIO(2, "w", closefd=False), encoding="utf-8", line_buffering=True)
        os.environ.update(variables)
        tempfile.tempdir = None  # derived from the environment
        os.chdir(directory)
        sys.argv = [""]
        # Or a module's warnings go to this fork's display, which nobody reads, and not into its result
        vars(import_module("ansible.module_utils._internal"))["is_controller"] = False
        main: Any = types.ModuleType("__main__")
        sys.modules["__main__"] = main
        status = _status_of(code, main)
        atexit._run_exitfuncs()
        sys.stdout.flush()
        sys.stderr.flush()
    finally:
        os._exit(status)


def _status_of(code: bytes, main: types.ModuleType) -> int:
    """Run the program; its exit status as Python's own command line would give it."""
    try:
        exec(compile(code, "<stdin>", "exec"), main.__dict__)  # noqa: S102 - Ansible's own wrapper around the module
    except SystemExit as end:
        if end.code is None or isinstance(end.code, int):
            return end.code or 0
        print(end.code, file=sys.stderr)
        return 1
    except BaseException:
        sys.excepthook(*sys.exc_info())
        return 1
    return 0
