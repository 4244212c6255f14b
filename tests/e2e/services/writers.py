"""Clients that write to a site's databases while a test operates on them."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Self

from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll

from tests.e2e.harness.site import CHECKOUT, Site
from tests.e2e.services.database import DATABASE, MANAGER, password_file

TIMEOUT_SECONDS = 300.0
"""Seconds in which a database comes back from a stop of all its VMs."""
ENSEMBLE = [f"lambdafs-zookeeper-{number}" for number in range(3)]


class _Client:
    """A program that writes, and appends what was acknowledged to a file."""

    def __init__(self, program: str, directory: Path, *options: str) -> None:
        self.acknowledged = directory / f"acknowledged-{program}"
        self.program = program
        self.options = [*options, "--acknowledged", str(self.acknowledged)]

    def command(self, what: str) -> list[str]:
        return [sys.executable, "-m", f"tests.e2e.services.{self.program}", what, *self.options]

    def __enter__(self) -> Self:
        self.process = subprocess.Popen(self.command("write"), cwd=CHECKOUT, stdout=subprocess.PIPE, text=True)
        return self

    def __exit__(self, *_: object) -> None:
        self.process.terminate()
        self.process.communicate(timeout=60)

    def await_more(self, count: int) -> None:
        """Wait until this many more writes are acknowledged."""
        self.await_rows(self.count() + count)

    def await_rows(self, count: int) -> None:
        """Wait until this many writes are acknowledged."""
        found = poll(self.count, lambda rows: rows >= count or self.process.poll() is not None, TIMEOUT_SECONDS)
        assert self.process.poll() is None, f"{self.program} has ended, expected it to write on: see its output"
        assert found >= count, f"{found} acknowledged within {TIMEOUT_SECONDS:g} s, expected {count}"

    def count(self) -> int:
        """How many were acknowledged."""
        return len(self.acknowledged.read_text(encoding="ascii").split()) if self.acknowledged.exists() else 0

    def keep_first(self, count: int) -> None:
        """Discard the later records, which a restore may have removed."""
        lines = self.acknowledged.read_text(encoding="ascii").splitlines(keepends=True)
        self.acknowledged.write_text("".join(lines[:count]), encoding="ascii")

    def lost(self) -> int:
        """The number of acknowledged writes that are missing."""
        done = subprocess.run(self.command("check"), cwd=CHECKOUT, capture_output=True, text=True, check=False)
        counted = re.match(rf"(\d+) of {self.count()} ", done.stdout)
        assert counted, done.stdout + done.stderr
        return int(counted[1])


class Writer(_Client):
    """A client that writes rows through the SQL node."""

    def __init__(self, site: Site, directory: Path, *options: str, vm: str = MANAGER) -> None:
        super().__init__(
            "ndb_writer",
            directory,
            *("--host", site.instance(vm)[1]),
            *("--password-file", str(password_file(site))),
            *("--database", DATABASE),
            *options,
        )


class ZooKeeperWriter(_Client):
    """A client that writes znodes through an ensemble, given as host:port of its servers."""

    def __init__(self, servers: Sequence[str], directory: Path, *options: str) -> None:
        super().__init__("zk_writer", directory, "--hosts", ",".join(servers), *options)


class Writers:
    """A client of each database. They keep their records of acknowledged writes from test to test."""

    def __init__(self, site: Site, directory: Path, ensemble: Sequence[str] = ENSEMBLE, interval: float = 0.04) -> None:
        self.servers = [f"{site.instance(vm)[1]}:2181" for vm in ensemble]
        options = ("--interval", str(interval))
        self.rows, self.znodes = Writer(site, directory, *options), ZooKeeperWriter(self.servers, directory, *options)

    @contextmanager
    def writing(self) -> Iterator[None]:
        """Write before, during and after the block, then assert that no acknowledged write is missing."""
        with self.rows, self.znodes:
            self._await_writes()
            yield
            self._await_writes()
        assert self.lost() == [0, 0]

    def _await_writes(self) -> None:
        for writer in (self.rows, self.znodes):
            writer.await_more(25)

    def lost(self) -> list[int]:
        """How many acknowledged rows and znodes are missing."""
        return [writer.lost() for writer in (self.rows, self.znodes)]
