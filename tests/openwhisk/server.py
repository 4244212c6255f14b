"""The fake API server as a process that tests start, kill and restart."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlsplit

import psutil

from lab.process import ProcessId, identify
from tests.openwhisk.target import Secret, Target

ROOT = Path(__file__).resolve().parents[2]
# Test keys; a key has 64 characters after its UUID
SYSTEM = Secret("00000000-0000-4000-8000-000000000001:" + "s" * 64)
GUEST = Secret("00000000-0000-4000-8000-000000000002:" + "g" * 64)
LIMITS = {
    "CONFIG_whisk_memory_min": "128m",
    "CONFIG_whisk_memory_max": "45000m",
    "CONFIG_whisk_memory_std": "256m",
    "CONFIG_whisk_timeLimit_min": "50ms",
    "CONFIG_whisk_timeLimit_max": "10m",
    "CONFIG_whisk_timeLimit_std": "2m",
    "CONFIG_whisk_concurrencyLimit_max": "100",
    "CONFIG_whisk_logLimit_max": "15m",
    "CONFIG_whisk_logLimit_std": "15m",
    "LIMITS_ACTIONS_INVOKES_PERMINUTE": "999999",
    "LIMITS_ACTIONS_INVOKES_CONCURRENT": "999999",
}


@dataclass
class Server:
    """A server, its state in `directory`."""

    directory: Path
    options: list[str] = field(default_factory=list)
    environment: dict[str, str] = field(default_factory=dict)
    url: str = ""
    _process: subprocess.Popen[str] | None = None

    def start(self) -> None:
        """Start the server, on its previous port after a restart."""
        auth = self.directory / "auth.json"
        auth.write_text(json.dumps({"whisk.system": SYSTEM, "guest": GUEST}), encoding="utf-8")
        port = str(urlsplit(self.url).port or 0)
        command = [sys.executable, "-m", "lab.openwhisk", "--port", port, "--auth", str(auth)]
        command += ["--state", str(self.directory / "state"), *self.options]
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(("CONFIG_", "LIMITS_"))}
        self._process = subprocess.Popen(
            command, cwd=ROOT, env=inherited | LIMITS | self.environment, stdout=subprocess.PIPE, text=True
        )
        assert self._process.stdout is not None
        self.url = self._process.stdout.readline().strip()
        assert self.url, "the server did not start"

    def end(self, number: signal.Signals = signal.SIGTERM) -> None:
        """Stop the server, and wait until its workers have exited."""
        if self._process is None:
            return
        workers = psutil.Process(self._process.pid).children()
        self._process.send_signal(number)
        self._process.wait()
        _, left = psutil.wait_procs(workers, timeout=10)
        assert left == []
        self._process.communicate()
        self._process = None

    def workers(self) -> list[ProcessId]:
        """Its worker processes."""
        assert self._process is not None
        children = psutil.Process(self._process.pid).children()
        return [found for child in children if (found := identify(child.pid))]

    def target(self) -> Target:
        """Its namespace whisk.system."""
        return Target(self.url, SYSTEM)


@contextmanager
def serving(directory: Path, *options: str, **environment: str) -> Iterator[Server]:
    """A running server, with its state in a directory."""
    server = Server(directory, list(options), environment)
    server.start()
    try:
        yield server
    finally:
        server.end()
