"""Starts and configures the process of `lab.kubernetes.forwarder`."""

from __future__ import annotations

import json
import subprocess
import sys

from lab.kubernetes.api import Object
from lab.kubernetes.control_plane import ControlPlane
from lab.settings import CHECKOUT


class ForwarderProcess:
    """The forwarder of one cluster."""

    def __init__(self, plane: ControlPlane) -> None:
        self._plane = plane
        self._forwarder: subprocess.Popen[bytes] | None = None
        self._configured = "[]"

    def configure(self, listeners: list[Object]) -> None:
        """Hand the listeners to the forwarder; it is started when it is first needed."""
        text = json.dumps(sorted(listeners, key=lambda entry: (entry["address"], entry["port"])))
        is_running = self._forwarder is not None and self._forwarder.poll() is None
        if text == self._configured and (is_running or not listeners):
            return
        if not is_running:
            self._start()
        if self._forwarder is not None and self._forwarder.stdin is not None:
            self._forwarder.stdin.write(f"{text}\n".encode())
            self._forwarder.stdin.flush()
            self._configured = text

    def _start(self) -> None:
        with (self._plane.directory / "forwarder.log").open("ab") as log:
            self._forwarder = subprocess.Popen(
                [sys.executable, "-m", "lab.kubernetes.forwarder"],
                cwd=CHECKOUT,
                env={**self._plane.environment(), "PYTHONPATH": str(CHECKOUT)},
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
