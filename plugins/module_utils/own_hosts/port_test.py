# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tests TCP connections between machines before their servers exist. Runs there, as the login user."""

from __future__ import annotations

import os
import select
import socket
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

# Ends the listener of a run that was interrupted
_LIFETIME = 120
_TIMEOUT = 8
_PARALLEL = 256


def listen(address: str, ports: Sequence[int]) -> list[int]:
    """Accept connections in a background process until `close`; returns the ports that could be opened."""
    close(address)
    control = socket.socket(socket.AF_UNIX)
    control.bind(_control_address(address))
    control.listen()
    servers = {}
    for port in ports:
        with suppress(OSError):  # taken meanwhile, or privileged
            servers[port] = socket.create_server((address, port), backlog=socket.SOMAXCONN)
    if child := os.fork():
        for one in (control, *servers.values()):
            one.close()
        os.waitpid(child, 0)
        return list(servers)
    try:
        os.setsid()
        if not os.fork():
            _serve(control, servers)
    finally:
        os._exit(0)


def close(address: str) -> list[int]:
    """End the background process; returns the ports on which it has listened until now."""
    with socket.socket(socket.AF_UNIX) as control:
        if control.connect_ex(_control_address(address)):
            return []
        return [int(port) for port in control.makefile("rb").read().split()]


def connect(targets: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """The targets that accept no connection, each with `is_refused`."""
    with ThreadPoolExecutor(_PARALLEL) as pool:
        errors = list(pool.map(_connection_error, targets))
    return [
        {**target, "is_refused": isinstance(errors[place], ConnectionRefusedError)}
        for place, target in enumerate(targets)
        if errors[place]
    ]


def _connection_error(target: Mapping[str, Any]) -> OSError | None:
    try:
        socket.create_connection((target["address"], target["port"]), _TIMEOUT).close()
    except OSError as error:
        return error
    return None


def _control_address(address: str) -> str:
    """An abstract socket, which leaves no file."""
    return f"\0lambdafs-port-test-{address}"


def _serve(control: socket.socket, servers: Mapping[int, socket.socket]) -> None:
    # SSH keeps the session open while any process has its streams
    os.chdir("/")
    nowhere = os.open(os.devnull, os.O_RDWR)
    for stream in range(3):
        os.dup2(nowhere, stream)
    end = time.monotonic() + _LIFETIME
    while ready := select.select([control, *servers.values()], [], [], max(0, end - time.monotonic()))[0]:
        if control in ready:
            for server in servers.values():
                server.close()
            with control.accept()[0] as caller:
                control.close()
                caller.sendall(" ".join(map(str, servers)).encode("ascii"))
            return
        for server in ready:
            server.accept()[0].close()
